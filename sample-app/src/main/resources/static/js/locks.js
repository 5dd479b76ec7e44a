import * as api from './api.js';
import { byId, element, enable, onPress } from './dom.js';
import { isoMillis, millis, shortToken } from './format.js';

/** The longest remaining time seen for each lease, which is drawn as a full bar. */
const maxRemaining = new Map();
let rows = new Map();
let pending = false;

export function start(redraw) {
  onPress(byId('hold'), async () => {
    enable(byId('hold'), false);
    pending = true;
    try {
      const { waiting } = await api.hold(10);
      showStatus(`A seat’s lock is held for 10 s. Then ${waiting} waiters hold it for 1 s each.`);
    } catch (problem) {
      showStatus(problem instanceof api.Refused ? problem.message : 'The box office did not respond. Try again.');
    }
    pending = false;
    redraw();
  });
}

/** Draws the held, awaited and released locks of all instances. Returns the keys of the locked seats. */
export function draw(instances, ready) {
  const reports = instances.map(({ report }) => report).filter(Boolean);
  const locks = activeLocks(reports).filter(isShown);
  enable(byId('hold'), ready && !pending);
  drawHeld(locks);
  drawHistory(reports.flatMap(({ history }) => history).filter(isShown).sort((one, other) => ended(other) - ended(one)));
  return new Set(locks.filter(({ name, token }) => name === 'seat' && token).map(({ key }) => key));
}

/** Leaves out the starter's own locks, and the one that lets only one visitor at a time press the button. */
const isShown = ({ name }) => !['leader', 'election', 'hold-demo'].includes(name) && !name.startsWith('coordination-');

/** The locks that are held or awaited, each with its number of waiters by instance. */
function activeLocks(reports) {
  const locks = reports.flatMap(({ held }) => held.map((lock) => ({ ...lock, waiting: [] })));
  const entryFor = (lock) => {
    const known = locks.find((other) => title(other) === title(lock));
    return known ?? locks[locks.push({ ...lock, waiting: [] }) - 1];
  };
  for (const { node, held, waiting } of reports) {
    [...held, ...waiting].filter((lock) => lock.waiting).forEach((lock) => entryFor(lock).waiting.push([node, lock.waiting]));
  }
  return locks;
}

function drawHeld(held) {
  const kept = new Map();
  for (const lock of held) {
    const id = idOf(lock);
    kept.set(id, fill(rows.get(id) ?? element('li', { class: 'lock' }), lock));
  }
  rows = kept;
  maxRemaining.forEach((_, id) => kept.has(id) || maxRemaining.delete(id));
  const list = byId('held');
  if (held.length === 0) {
    list.replaceChildren(element('li', { class: 'empty' }, 'Nothing is locked. Start a rush, or hold a seat’s lock for a while.'));
    return;
  }
  // Keep existing rows, so that their bars animate instead of jumping
  [...list.children].forEach((child) => [...kept.values()].includes(child) || child.remove());
  list.append(...[...kept.values()].filter((row) => !row.isConnected));
}

function fill(row, lock) {
  const left = lock.token ? isoMillis(lock.remaining) : 0;
  const full = Math.max(left, maxRemaining.get(idOf(lock)) ?? 1);
  maxRemaining.set(idOf(lock), full);
  if (row.childElementCount === 0) {
    row.append(
      element('div', { class: 'lock-head' }, element('b', {}, title(lock)), element('span', { class: 'waiters' })),
      element('div', { class: 'lease', title: 'Remaining lease time until it must be renewed' }, element('i')),
      element('small'),
    );
  }
  row.dataset.state = lock.state ?? 'waiting';
  const waiters = row.querySelector('.waiters');
  const waiting = lock.waiting.reduce((sum, [, count]) => sum + count, 0);
  waiters.hidden = waiting === 0;
  waiters.textContent = `${waiting} waiting`;
  row.querySelector('.lease i').style.setProperty('--left', `${Math.round((left / full) * 100)}%`);
  row.querySelector('small').textContent = [holder(lock, left), waitersByInstance(lock.waiting)].filter(Boolean).join(' · ');
  return row;
}

function holder(lock, left) {
  if (!lock.token) {
    return lock.heldBy ? `held by ${nodeId(lock.heldBy)}` : 'not held by any reachable instance';
  }
  return `held for ${millis(isoMillis(lock.heldFor))} by ${nodeId(lock.holder.process)} · token ${lock.token}`
    + ` · lease: ${millis(left)} left`;
}

const waitersByInstance = (waiting) =>
  waiting.length ? `waiting: ${waiting.map(([instance, count]) => `${count} at ${instance}`).join(', ')}` : null;

function drawHistory(history) {
  const lines = history.slice(0, 8).map((lease) =>
    element(
      'tr',
      {},
      element('td', {}, title(lease)),
      element('td', { class: 'mono', title: lease.token }, shortToken(lease.token)),
      element('td', { title: lease.holder.thread }, nodeId(lease.holder.process)),
      element('td', {}, millis(isoMillis(lease.heldFor))),
      element('td', { class: lease.end === 'released' ? '' : 'lost' }, lease.end),
    ),
  );
  byId('history').replaceChildren(
    ...(lines.length ? lines : [element('tr', {}, element('td', { class: 'empty', colSpan: 5 }, 'No lock has been released yet.'))]),
  );
}

/** Drops the incarnation from a process id such as box-a/17. */
const nodeId = (process) => process.split('/')[0];
const ended = ({ since, heldFor }) => Date.parse(since) + isoMillis(heldFor);
const showStatus = (text) => (byId('locks-news').textContent = text);
/** Includes the name, because different locks can have the same token. */
const idOf = (lock) => `${title(lock)} ${lock.token}`;
const title = ({ name, key }) => (key ? `${name} ${key}` : name);
