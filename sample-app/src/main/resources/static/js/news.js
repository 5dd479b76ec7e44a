import * as api from './api.js';
import { byId, element } from './dom.js';

const SHOWN = 8;
const WORDS = { RESERVED: 'reserved', FREE_AGAIN: 'free again', SOLD: 'sold', RECALLED: 'ticket recalled' };

let rows = new Map();

/** Draws what the instance that serves this page has heard of purchases, in the order in which it did. */
export async function refresh({ name }) {
  const lines = (await api.news()).slice(-SHOWN);
  byId('news-at').textContent = name;
  byId('news-hint').textContent = lines.length
    ? 'What purchases at all instances did, in the order in which it came here. In bold: the latest of each seat.'
    : 'What purchases at all instances do. There was none yet: buy a seat.';
  rows = new Map(lines.map((line) => [idOf(line), mark(rows.get(idOf(line)) ?? row(line), line)]));
  // Lines that stay are left in place, so that only new ones are read out
  const list = byId('news');
  const shown = new Set(rows.values());
  [...list.children].forEach((child) => shown.has(child) || child.remove());
  list.append(...[...shown].filter((line) => !line.isConnected));
}

const row = ({ seat, what, instance }) =>
  element(
    'li',
    { 'data-what': what },
    element('span', {}, seat),
    element('span', { class: 'what' }, WORDS[what]),
    element('span', { class: 'where' }, `at ${instance}`),
  );

function mark(node, { latest }) {
  node.classList.toggle('latest', latest);
  return node;
}

/** A purchase does nothing twice. */
const idOf = ({ purchase, what }) => `${purchase} ${what}`;
