import * as api from './api.js';
import { byId, element, fact } from './dom.js';
import { count, millis } from './format.js';

/** Draws the metrics of the seat lock. */
export async function refresh() {
  const [acquire, held, contended, lost] = await Promise.all(
    ['acquire', 'held', 'contended', 'lost'].map((name) => api.meter(`coordination.lock.${name}?tag=name:seat`)),
  );
  byId('meters').replaceChildren(
    fact('acquisitions', count(value(acquire, 'COUNT'))),
    fact('contended', count(value(contended, 'COUNT'))),
    fact('mean wait', time(mean(acquire))),
    fact('recent max. wait', time(value(acquire, 'MAX'))),
    fact('mean hold', time(mean(held))),
    fact('leases lost', count(value(lost, 'COUNT'))),
  );
}

const value = (meter, statistic) => meter.measurements.find((m) => m.statistic === statistic)?.value ?? 0;
const mean = (meter) => value(meter, 'TOTAL_TIME') / Math.max(value(meter, 'COUNT'), 1);

function time(seconds) {
  const [number, unit] = millis(seconds * 1000).split(' ');
  return element('span', {}, number, element('small', {}, ` ${unit}`));
}
