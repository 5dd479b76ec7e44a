import * as api from './api.js';
import { byId, element } from './dom.js';
import { millis, plural } from './format.js';
import { name } from './house.js';

const KIND_LABELS = { RAN: 'done', RESPONDED: 'response', CRASHED: 'crashed', UNDONE: 'undone' };

/** The last purchase: its seat, the path of its timeline, and whether it has finished. */
let last = null;

/** Resolves when the seat is bought. */
export const buy = async (seat, buyer) => handleResponse(seat, await api.buy(seat.id, buyer, byId('fault').value));

/** Buys at another instance, which crashes after the charge. */
export const buyAndCrash = async (seat, buyer) => handleResponse(seat, await api.buyAndCrash(seat.id, buyer));

function handleResponse(seat, { problem, timeline }) {
  if (timeline) {
    last = { seat, path: timeline, finished: false };
    byId('timeline-news').textContent = '';
  }
  if (problem) {
    throw new api.Refused(problem);
  }
}

/** Draws the revenue, and the timeline of the last purchase until it has finished. */
export async function refresh() {
  drawRevenue(await api.books());
  if (last && !last.finished) {
    await follow(last);
  }
}

async function follow(purchase) {
  try {
    const { finished, entries } = await api.timeline(purchase.path);
    purchase.finished = finished;
    if (purchase === last) {
      draw(purchase, entries);
    }
  } catch (problem) {
    if (!(problem instanceof api.Refused)) {
      throw problem;
    }
    // The purchase never began, or its timeline has expired
    purchase.finished = true;
  }
}

function draw({ seat, finished }, entries) {
  const responseIndex = entries.findIndex(({ kind }) => kind === 'RESPONDED');
  const hasCrashed = entries.some(({ kind }) => kind === 'CRASHED');
  const describe = ({ text, instance }) => (hasCrashed ? `${text}, at ${instance}` : text);
  const lines = entries.map((entry, i) => line(entry.kind, label(entry, responseIndex >= 0 && i > responseIndex), describe(entry), millis(entry.millis)));
  if (!finished) {
    const next = hasCrashed ? 'another instance takes over in a few seconds' : 'the rollback starts when the running step ends';
    lines.push(line('PENDING', 'pending', next, '…'));
  }
  byId('purchase-hint').hidden = true;
  byId('purchase-title').textContent = `Your purchase of seat ${name(seat)}`;
  byId('timeline').replaceChildren(...lines);
  const undone = entries.filter(({ kind }) => kind === 'UNDONE').map(describe);
  if (finished && undone.length > 0) {
    byId('timeline-news').textContent = `${plural(undone.length, 'step')} undone: ${undone.join(hasCrashed ? '; ' : ', ')}.`;
  }
}

const line = (kind, label, text, time) =>
  element('li', { 'data-kind': kind }, element('span', { class: 'when' }, time), element('b', {}, label), element('span', {}, text));

const label = ({ kind }, late) => (kind === 'RAN' && late ? 'done late' : KIND_LABELS[kind]);

function drawRevenue({ tickets, charges, refunds, cents, price, balanced }) {
  const revenue = byId('revenue');
  revenue.dataset.balanced = `${balanced}`;
  revenue.replaceChildren(
    element('b', {}, balanced ? 'The books balance: ' : 'The books do not balance: '),
    `${plural(tickets, 'ticket')} at ${euros(price)}, revenue ${euros(cents)}; ${plural(charges, 'charge')}, ${refunds} refunded.`,
  );
}

const euros = (cents) => (cents / 100).toLocaleString('en', { style: 'currency', currency: 'EUR', maximumFractionDigits: 0 });
