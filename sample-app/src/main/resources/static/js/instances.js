import * as api from './api.js';
import { byId, element } from './dom.js';
import { isoMillis, millis } from './format.js';

const WORST_FIRST = ['gone', 'suspected', 'up'];
const VOTER_STATES = { ready: 'voter', recovering: 'cannot vote yet', superseded: 'replaced by a newer instance' };

const cards = new Map();

/** Draws the instances. Resolves to all their reports, and the report of the instance that serves this page. */
export async function refresh() {
  const all = await api.instances();
  const self = all.find((instance) => instance.self);
  all.forEach((instance) => fill(card(instance), instance, all));
  byId('self').textContent = self.name;
  if (self.report) {
    byId('node').textContent = `${self.report.node} · scope: ${self.report.scope}`;
    byId('node').title = `store: ${self.report.store}`;
  }
  return { all, self };
}

/** Reuses existing cards, so that a focused link keeps the focus. */
function card(instance) {
  if (!cards.has(instance.name)) {
    const name = instance.self
      ? element('b', {}, instance.name)
      : element('a', { href: withCurrentHost(instance.address) }, instance.name);
    const node = element(
      'li',
      { class: 'instance' },
      element('div', { class: 'instance-head' }, name, element('span', { class: 'state' })),
      element('p', { class: 'role' }),
      element('p', { class: 'detail incarnation' }),
      element('p', { class: 'detail terms' }),
      element('p', { class: 'detail links' }),
      element('p', { class: 'detail connections' }),
      element('p', { class: 'problems' }),
    );
    cards.set(instance.name, node);
    byId('instances').append(node);
  }
  return cards.get(instance.name);
}

/** Replaces localhost with the host name by which the browser reached this machine. */
function withCurrentHost(address) {
  const url = new URL(address);
  if (url.hostname === 'localhost') {
    url.hostname = location.hostname;
  }
  return url.href;
}

function fill(node, instance, all) {
  const views = seenBy(instance, all);
  const state = WORST_FIRST.find((word) => views.some((view) => view.state === word)) ?? (instance.report ? 'up' : 'gone');
  const process = views.find((view) => view.process)?.process.split('/')[1];
  const peers = instance.report?.peers;
  node.dataset.state = state;
  write(node, '.state', instance.self ? `${state}, serves this page` : state);
  write(node, '.role', [role(instance), ...ledGroups(instance).map(({ group }) => `leader of ${group}`)]);
  write(node, '.incarnation', process ? `incarnation ${process}` : null);
  write(node, '.links', links(instance.name, peers));
  write(node, '.connections', connections(instance.name, all));
  write(node, '.terms', ledGroups(instance).map(termOf));
  write(node, '.problems', problems(views, peers));
}

/** The state of this instance as each other instance reports it. */
const seenBy = (instance, all) =>
  all
    .filter(({ name }) => name !== instance.name)
    .flatMap(({ name, report }) => (report?.peers?.members ?? []).map((member) => ({ ...member, by: name })))
    .filter(({ node }) => node === instance.name);

function role({ report, ready }) {
  if (!report) {
    return 'no response';
  }
  return VOTER_STATES[report.peers?.state] ?? (ready ? 'ready' : 'starting');
}

const links = (name, peers) =>
  (peers?.members ?? [])
    .filter(({ node }) => node !== name)
    .map(({ node, state, roundTrip }) => `to ${node} ${roundTrip && state === 'up' ? millis(isoMillis(roundTrip)) : state}`);

/** The connection states of an instance, as known to the instance that serves this page. */
const connections = (name, all) =>
  (all.find(({ self }) => self).report?.connections ?? [])
    .filter(({ process }) => process.startsWith(`${name}/`))
    .map((connection) => `${connection.name} ${connection.state}${connection.suspected ? ' (last known)' : ''}`);

const ledGroups = ({ report }) => (report?.elections ?? []).filter(({ phase }) => phase === 'leader');

const termOf = ({ group, term, last }) => `term ${term} of ${group}${last ? `: ${last.reason}` : ''}`;

/** The reasons why other instances have no link to this instance, or refuse its requests. */
const problems = (views, peers) => [
  ...views.map(({ by, problem }) => (problem ? `seen from ${by}: ${problem}` : null)),
  ...Object.entries(peers?.refusals ?? {}).map(([node, reason]) => `refused by ${node}: ${reason}`),
];

function write(node, css, text) {
  const line = node.querySelector(css);
  line.textContent = [text].flat().filter(Boolean).join(' · ');
  line.hidden = line.textContent === '';
}
