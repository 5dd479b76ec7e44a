import * as api from './api.js';
import { item, orEmpty, sendOnPress, show } from './demo.js';
import { byId } from './dom.js';

const KINDS = { RAN: ['good', 'done'], FAILED: ['bad', 'failed'], UNDONE: ['wait', 'rolled back'], RESULT: ['plain', 'result'] };

export function start(redraw) {
  sendOnPress('pay', 'state-problem', pay, redraw);
  sendOnPress('pay-twice', 'state-problem', payTwice, redraw);
  sendOnPress('refund', 'state-problem', () => api.fire('REFUND'), redraw);
}

async function pay() {
  await api.setConditions(!byId('expired-card').checked, !byId('no-paper').checked);
  await api.fire('PAY');
}

/** Turns the faults off, so that both payments could succeed. */
async function payTwice() {
  byId('expired-card').checked = byId('no-paper').checked = false;
  await api.setConditions(true, true);
  await api.payTwice();
}

/** Draws the state of the booking, and the latest steps of its transitions. */
export async function refresh() {
  const { state, chargedEuros, steps } = await api.booking();
  for (const node of byId('machine').querySelectorAll('[data-state]')) {
    node.ariaCurrent = node.dataset.state === state ? 'true' : null;
  }
  show('charged', `The booking is ${state}, and the card is charged with ${chargedEuros} €.`);
  show('booking-steps', ...orEmpty(steps.map(({ kind, text, instance }) => item(...KINDS[kind], `${instance}: ${text}`)), 'Press “Pay”.'));
}
