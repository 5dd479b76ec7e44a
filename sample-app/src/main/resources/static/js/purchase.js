import * as api from './api.js';
import { byId, element } from './dom.js';
import { millis, plural } from './format.js';
import { name } from './house.js';

const WORDS = { RAN: 'done', TOLD: 'you were told', CRASHED: 'crashed', UNDONE: 'undone' };

/** The last purchase: its seat, where its story is told, and whether there is more to come. */
let last = null;

/** Resolves when the seat is bought. */
export const buy = async (seat, buyer) => answered(seat, await api.buy(seat.id, buyer, byId('trouble').value));

/** Buys at another instance, which crashes after the charge. */
export const buyAndCrash = async (seat, buyer) => answered(seat, await api.buyAndCrash(seat.id, buyer));

function answered(seat, { problem, story }) {
  if (story) {
    last = { seat, path: story, over: false };
    byId('story-news').textContent = '';
  }
  if (problem) {
    throw new api.Refused(problem);
  }
}

/** Draws the story of the last purchase until it is over, and what is in the till. */
export async function refresh() {
  drawTill(await api.books());
  if (last && !last.over) {
    await follow(last);
  }
}

async function follow(purchase) {
  try {
    const { over, entries } = await api.story(purchase.path);
    purchase.over = over;
    if (purchase === last) {
      draw(purchase, entries);
    }
  } catch (problem) {
    if (!(problem instanceof api.Refused)) {
      throw problem;
    }
    // The purchase never began, or its story has expired
    purchase.over = true;
  }
}

function draw({ seat, over }, entries) {
  const told = entries.findIndex(({ kind }) => kind === 'TOLD');
  const hasCrashed = entries.some(({ kind }) => kind === 'CRASHED');
  const describe = ({ text, instance }) => (hasCrashed ? `${text}, at ${instance}` : text);
  const lines = entries.map((entry, i) => line(entry.kind, word(entry, told >= 0 && i > told), describe(entry), millis(entry.millis)));
  if (!over) {
    const next = hasCrashed ? 'another instance takes over in a few seconds' : 'a step still runs; when it ends, all is undone';
    lines.push(line('PENDING', 'to come', next, '…'));
  }
  byId('purchase').hidden = false;
  byId('purchase-title').textContent = `Your purchase of seat ${name(seat)}`;
  byId('story').replaceChildren(...lines);
  const undone = entries.filter(({ kind }) => kind === 'UNDONE').map(describe);
  if (over && undone.length > 0) {
    byId('story-news').textContent = `${plural(undone.length, 'step')} undone: ${undone.join(hasCrashed ? '; ' : ', ')}.`;
  }
}

const line = (kind, word, text, time) =>
  element('li', { 'data-kind': kind }, element('span', { class: 'when' }, time), element('b', {}, word), element('span', {}, text));

const word = ({ kind }, late) => (kind === 'RAN' && late ? 'done late' : WORDS[kind]);

function drawTill({ tickets, charges, refunds, cents, price, balanced }) {
  const till = byId('till');
  till.dataset.balanced = `${balanced}`;
  till.replaceChildren(
    element('b', {}, balanced ? 'The books balance: ' : 'The books do not balance: '),
    `${plural(tickets, 'ticket')} at ${euros(price)}, ${euros(cents)} in the till; ${plural(charges, 'charge')}, ${refunds} paid back.`,
  );
}

const euros = (cents) => (cents / 100).toLocaleString('en', { style: 'currency', currency: 'EUR', maximumFractionDigits: 0 });
