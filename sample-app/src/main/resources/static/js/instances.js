import * as api from './api.js';
import { byId, element } from './dom.js';

/** An instance that is cut off suspects all others, so the best opinion of an instance counts. */
const BEST_FIRST = ['up', 'suspected', 'gone'];
const VOTER_STATES = { ready: 'voter', recovering: 'cannot vote yet', superseded: 'replaced by a newer instance' };

const cards = new Map();

/** Draws the instances. Resolves to all their reports, and the report of the instance that serves this page. */
export async function refresh() {
  const all = await api.instances();
  const self = all.find((instance) => instance.self);
  all.forEach((instance) => fill(card(instance), instance, all));
  byId('self').textContent = self.name;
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
  const state = BEST_FIRST.find((word) => views.some((view) => view.state === word)) ?? (instance.report ? 'up' : 'gone');
  node.dataset.state = state;
  write(node, '.state', instance.self ? `${state}, serves this page` : state);
  write(node, '.role', [role(instance), ...ledGroups(instance).map(({ group }) => `leader of ${group}`)]);
  write(node, '.problems', problems(state === 'up' ? [] : views, instance.report?.peers));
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

const ledGroups = ({ report }) => (report?.elections ?? []).filter(({ phase }) => phase === 'leader');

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
