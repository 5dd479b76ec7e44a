import * as api from './api.js';
import { item, orEmpty, sendOnPress, show } from './demo.js';
import { byId, enable, fact } from './dom.js';

const GAUGES = { queued: 'wait for the printer', waiting: 'wait for a dependency' };
const STATES = { RUNNING: ['good', 'printing'], QUEUED: ['plain', 'queued'] };

export const start = (redraw) => sendOnPress('print', 'queue-problem', api.print, redraw);

/** Draws the printer and the gauges of the queue. Resolves to whether the printer is working. */
export async function refresh() {
  const [{ submitted, queue, printed }, ...gauges] = await Promise.all([api.printer(), ...Object.keys(GAUGES).map(gauge)]);
  enable(byId('print'), queue.length === 0);
  show('submitted', ...submitted.map((job) => item('plain', job.document, describe(job))));
  show('print-queue', ...orEmpty(queue.map((job) => entry(job, submitted)), 'The queue is empty.'));
  show('printed', ...orEmpty(printed.map((job) => item('good', job.document, describe(job))), 'Nothing has been printed yet.'));
  show('gauges', ...gauges);
  return queue.length > 0;
}

async function gauge(name) {
  const { measurements } = await api.meter(`coordination.operation.${name}`);
  return fact(`${GAUGES[name]}: coordination.operation.${name}`, `${measurements[0].value}`);
}

function entry({ document, priority, state }, submitted) {
  if (state === 'WAITING') {
    const { after } = submitted.find((job) => job.document === document);
    return item('wait', document, `${priority}, waits for ${after.join(' and ')}`);
  }
  const [tone, label] = STATES[state] ?? ['plain', state.toLowerCase()];
  return item(tone, document, `${priority}, ${label}`);
}

const describe = ({ priority, after }) => (after.length ? `${priority}, after ${after.join(' and ')}` : priority);
