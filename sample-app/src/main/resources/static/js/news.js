import * as api from './api.js';
import { byId, element } from './dom.js';

const MAX_LINES = 8;
const CHANGE_LABELS = { RESERVED: 'reserved', FREE_AGAIN: 'free again', SOLD: 'sold', RECALLED: 'ticket recalled' };

let rows = new Map();

/** Draws the news that this instance has received, in order of arrival. */
export async function refresh({ name }) {
  const lines = (await api.news()).slice(-MAX_LINES);
  byId('news-at').textContent = name;
  byId('news-hint').textContent = lines.length
    ? 'Seat changes from all instances, in order of arrival. The latest change of each seat is bold.'
    : 'No seat changes yet. Buy a seat on any instance.';
  rows = new Map(lines.map((line) => [idOf(line), mark(rows.get(idOf(line)) ?? row(line), line)]));
  // Keep existing lines, so that screen readers announce only new ones
  const list = byId('news');
  const shown = new Set(rows.values());
  [...list.children].forEach((child) => shown.has(child) || child.remove());
  list.append(...[...shown].filter((line) => !line.isConnected));
}

const row = ({ seat, change, instance }) =>
  element(
    'li',
    { 'data-change': change },
    element('span', {}, seat),
    element('span', { class: 'change' }, CHANGE_LABELS[change]),
    element('span', { class: 'origin' }, `on ${instance}`),
  );

function mark(node, { latest }) {
  node.classList.toggle('latest', latest);
  return node;
}

/** Unique, because a purchase makes each change only once. */
const idOf = ({ purchase, change }) => `${purchase} ${change}`;
