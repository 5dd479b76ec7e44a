import { byId, element } from './dom.js';
import { isoMillis, millis } from './format.js';

const MAX_ROWS = 8;

/** Draws the current and the completed operations of the instance that serves this page. */
export function draw({ name, report }) {
  byId('operations-at').textContent = name;
  if (!report?.operations) {
    return;
  }
  const { now, current, history } = report.operations;
  byId('operation-counts').textContent = `${sum(now.queued)} queued · ${now.running} running · ${now.abandoned} abandoned`;
  drawCurrent(current.slice(0, MAX_ROWS));
  drawRecent(history);
}

function drawCurrent(operations) {
  const rows = operations.map((operation) =>
    element(
      'li',
      { class: 'lock' },
      element(
        'div',
        { class: 'lock-head' },
        element('b', {}, title(operation)),
        element('span', { class: 'state', 'data-state': operation.state }, label(operation.state)),
      ),
      element('small', {}, details(operation)),
    ),
  );
  byId('operations').replaceChildren(
    ...(rows.length ? rows : [element('li', { class: 'empty' }, 'No operation is queued or running. To see one, buy a seat with the fault “payment times out”.')]),
  );
}

const details = ({ priority, state, waited, ran, thread }) =>
  [`priority ${priority}`, `waited ${time(waited)}`, state === 'queued' ? null : `running for ${time(ran)}`, thread]
    .filter(Boolean)
    .join(' · ');

function drawRecent(history) {
  const lines = history
    .filter(({ within }) => !within)
    .slice(0, MAX_ROWS)
    .map((operation) =>
      element(
        'tr',
        {},
        element('td', {}, operation.name),
        element('td', { class: operation.outcome === 'succeeded' ? '' : 'lost', title: operation.failure ?? '' }, label(operation.outcome)),
        element('td', {}, time(operation.waited)),
        element('td', {}, time(operation.ran)),
        element('td', { class: 'undone' }, undone(operation, history)),
      ),
    );
  byId('recent').replaceChildren(
    ...(lines.length ? lines : [element('tr', {}, element('td', { class: 'empty', colSpan: 5 }, 'No operation has ended yet.'))]),
  );
}

/** Includes the rollback of the failed step, which is listed in that step's own history entry. */
function undone({ id, rollbacks }, history) {
  const stepRollbacks = history.filter(({ within }) => within === id).flatMap((step) => step.rollbacks);
  const all = new Map([...stepRollbacks, ...rollbacks].map((rollback) => [rollback.id, rollback]));
  return [...all.values()].map(({ name, failure }) => (failure ? `${name} (failed)` : name)).join(', ') || '–';
}

const title = ({ name, key }) => (name === 'purchase' && key ? `${name} of seat ${key}` : name);
const label = (name) => name.replaceAll('-', ' ');
const time = (iso) => millis(isoMillis(iso));
const sum = (byPriority) => Object.values(byPriority).reduce((all, count) => all + count, 0);
