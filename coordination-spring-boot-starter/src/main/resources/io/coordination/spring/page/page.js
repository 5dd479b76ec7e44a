// The status line, the navigation and the refresh.

const REFRESH_MILLIS = 5000;
/** An instance reports at most this many rows of each kind. */
const MAX_ROWS_PER_INSTANCE = 16;
let timer;
let latestRequest = 0;
/** The name of the job whose history is open. */
let openJob = '';
/** The text of the current search, which differs from the field while the user types. */
let searchText = '';

function verdict(text, kind) {
  byId('status').className = kind;
  update(byId('verdict'), [new Text(text)]);
  document.title = `${text} · Coordination`;
}

/** The figures beside the verdict that have no chart. */
function facts({ instances, scheduledJobs, durableOperations, durableListeners }) {
  const open = durableOperations?.now?.open;
  const deadLetters = sum(durableListeners, (it) => it.deadLetters);
  return [
    `${instances.filter((it) => it.answers).length} of ${count(instances.length, 'instance')} up`,
    scheduledJobs && count(scheduledJobs.jobs.length, 'job'),
    open && count(open, 'open durable operation'),
    deadLetters && count(deadLetters, 'stored dead letter'),
  ].filter(Boolean).map((text) => element('li', {}, text));
}

function source({ askedAt, readOnly }) {
  const actions = readOnly ? ' Actions are off: they need coordination.page.actions=true and unrestricted access.' : '';
  return `Sums over all instances, collected by ${askedAt} at ${new Date().toLocaleTimeString()}.${actions}`;
}

function navigation(problemCount) {
  return [...document.querySelectorAll('section:not([hidden])')].map(({ id, dataset: { name } }) =>
    element('a', { key: id, href: `#${id}` }, name, name === 'Problems' ? badge(problemCount, 'bad') : null));
}

function drawStatus(all) {
  const problems = all.problems.length;
  verdict(problems ? count(problems, 'problem') : 'No problems', problems ? 'bad' : 'good');
  update(byId('facts'), facts(all));
  update(byId('charts'), charts(all.charts));
  byId('seen').textContent = source(all);
}

function drawSearchStatus(all) {
  const { found: { gaps, ...lists }, locks, permits, instances, dataHidden } = all;
  const isForFailures = searchText === FAILURES;
  const sizes = [...(isForFailures ? [failedRollbacks(all), refusedLocks(all)] : [locks, permits]), ...Object.values(lists)].map((rows) => rows.length);
  const silent = instances.filter((it) => !it.answers).map((it) => it.node);
  verdict(`${count(sum(sizes, (size) => size), 'result')} for “${searchText}”`, 'busy');
  update(byId('facts'), [
    ...gaps,
    silent.length && `${instanceList(silent)} did not respond.`,
    Math.max(...sizes) >= MAX_ROWS_PER_INSTANCE && 'There may be more. Search for a more specific text.',
    isForFailures && 'An instance keeps its last 256 operations and leases, and no rejected operations.',
    dataHidden && !isForFailures && 'Keys, ids and payloads are hidden, and were not searched.',
  ].filter(Boolean).map((text) => element('li', {}, text)));
  update(byId('charts'), []);
  byId('seen').textContent = `Searched at ${new Date().toLocaleTimeString()}. Press Enter to search again, or clear the field to see everything.`;
}

function draw(all) {
  (all.found ? drawSearchStatus : drawStatus)(all);
  const content = all.found ? searchSections(all) : sections(all);
  document.querySelectorAll('#problems, .card > div[id]').forEach((container) => {
    const nodes = content[container.id] ?? [];
    update(container, nodes);
    container.closest('.card')?.toggleAttribute('hidden', !nodes.length);
  });
  document.querySelectorAll('section + section').forEach((section) => { section.hidden = !section.querySelector('.card:not([hidden])'); });
  update(byId('navigation'), navigation(content.problems.length));
  update(byId('runs'), runs(all.scheduledJobs?.jobs.find((it) => it.name === openJob)));
}

function showHistory(name) {
  openJob = byId('job').textContent = name;
  update(byId('runs'), [note('Loading…')]);
  byId('history').showModal();
  refresh();
}

async function refresh() {
  clearTimeout(timer);
  const thisRequest = ++latestRequest;
  const all = await request(`?${new URLSearchParams({ search: searchText, job: openJob })}`).catch((failure) => failure);
  if (thisRequest !== latestRequest) return;
  timer = setTimeout(refreshIfWatched, REFRESH_MILLIS);
  if (all instanceof Error) {
    verdict(`This view is out of date. ${all.message}`, 'bad');
  } else {
    draw(all);
  }
}

/** A search reads many rows of the database, so it is repeated only on request. */
function refreshIfWatched() {
  if (byId('live').checked && !document.hidden && !searchText) refresh();
}

function search() {
  const text = byId('search').value.trim();
  if (text !== searchText) scrollTo(0, 0);
  searchText = text;
  return refresh();
}

function showFailures() {
  byId('search').value = FAILURES;
  byId('search').focus();
  search();
}

byId('no').onclick = () => byId('confirmation').close();
byId('close').onclick = () => byId('history').close();
byId('history').onclose = () => { openJob = ''; };
byId('search').onchange = search;
byId('search').oninput = ({ target }) => { if (!target.value) search(); };
byId('search').onkeydown = ({ key, target }) => { if (key === 'Enter' && target.value.trim() === searchText) search(); };
byId('live').onchange = document.onvisibilitychange = refreshIfWatched;
refresh();
