import * as api from './api.js';
import { item, sendOnPress, show } from './demo.js';
import { byId, element, enable } from './dom.js';

const TONES = { UP: 'good', CONNECTED: 'good', GONE: 'bad', FAILED: 'bad' };
const WORST_FIRST = ['GONE', 'SUSPECTED', 'UP'];

/** The centers of the three instances in the drawing. */
const POINTS = [[180, 28], [56, 162], [304, 162]];

let leader;
let cutOff;

export const start = (redraw) =>
  sendOnPress('cut', 'links-problem', () => (cutOff ? api.reconnect(cutOff) : api.cutOff(leader)), redraw);

/** Draws the links, and what each instance knows of the connections and the leader. */
export async function refresh(self) {
  const views = await api.links();
  const names = [...new Set(Object.entries(views).flatMap(([name, { links }]) => [name, ...Object.keys(links)]))].sort();
  leader = names.find((name) => views[name]?.leads);
  cutOff = names.find((name) => views[name]?.cutOff);
  drawButton(views[self.name]?.canBeCutOff, views[self.name]?.votes);
  drawNetwork(names.slice(0, POINTS.length), views);
  show('leader', leader ? `${leader} is the leader.` : 'No instance leads at the moment.');
  show('link-views', ...Object.entries(views).map(([name, view]) => column(name, view)));
}

function drawButton(canBeCutOff, votes) {
  show('cut', cutOff ? `Reconnect ${cutOff} now` : `Cut off ${leader ?? 'the leader'}`);
  enable(byId('cut'), Boolean(canBeCutOff && (cutOff || leader)));
  if (canBeCutOff === undefined) {
    show('cut-hint', '');
  } else if (!canBeCutOff) {
    show('cut-hint', 'Each instance has its own process here. Stop the leader’s process instead.');
  } else {
    show('cut-hint', votes ? '' : 'With this profile the lease is in the store, so the leader keeps it without links.');
  }
}

function drawNetwork(names, views) {
  const pairs = names.flatMap((one, i) => names.slice(i + 1).map((other) => [one, other]));
  const stateOf = ([one, other]) =>
    WORST_FIRST.find((state) => views[one]?.links[other] === state || views[other]?.links[one] === state) ?? 'GONE';
  const pointOf = (name) => POINTS[names.indexOf(name)];
  show(
    'network',
    ...pairs.map((pair) => line(...pair.map(pointOf), stateOf(pair))),
    ...names.map((name) => box(pointOf(name), name, roleOf(name, views[name]))),
  );
  byId('network').ariaLabel = pairs.map((pair) => `${pair.join(' to ')}: ${stateOf(pair).toLowerCase()}`).join(', ');
}

const roleOf = (name, view) => (!view ? 'no response' : name === cutOff ? 'cut off' : name === leader ? 'leader' : 'follower');

function line([x1, y1], [x2, y2], state) {
  const [x, y] = [(x1 + x2) / 2, (y1 + y2) / 2];
  return svg(
    'g',
    { class: 'link', 'data-tone': toneOf(state) },
    svg('line', { x1, y1, x2, y2 }),
    svg('text', { x, y: y + 4 }, state.toLowerCase()),
  );
}

const box = ([x, y], name, role) =>
  svg(
    'g',
    { class: 'box', 'data-role': role },
    svg('rect', { x: x - 48, y: y - 22, width: 96, height: 44, rx: 8 }),
    svg('text', { x, y: y - 3, class: 'name' }, name),
    svg('text', { x, y: y + 13 }, role),
  );

const column = (name, { links, connections, leader: known }) =>
  element(
    'div',
    { class: 'panel', 'data-instance': name },
    element('h3', {}, `What ${name} knows`),
    list('Its links', Object.entries(links).sort().map(([to, state]) => item(toneOf(state), `to ${to}`, state))),
    list('Connection states', connections.sort((one, other) => one.instance.localeCompare(other.instance)).map(connection)),
    list('Leader', [item(known ? 'good' : 'wait', known ?? 'none')]),
  );

const list = (title, items) => element('div', {}, element('h4', {}, title), element('ul', { class: 'items' }, ...items));

const connection = ({ instance, state, stale }) =>
  item(stale ? 'plain' : toneOf(state), instance, stale ? `${state} (last known)` : state);

const toneOf = (state) => TONES[state] ?? 'wait';

function svg(tag, attributes, ...children) {
  const node = document.createElementNS(byId('network').namespaceURI, tag);
  Object.entries(attributes).forEach(([name, value]) => node.setAttribute(name, value));
  node.append(...children);
  return node;
}
