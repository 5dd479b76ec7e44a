const EVERY = 5000;
const ACTIONS = {
  release: ['Release by force', 'Others get the lock. Its holder goes on, and its writes are refused only where the fencing token is checked.'],
  'step-down': ['Step down', 'The leader ends its work, and another instance is elected.'],
  'give-again': ['Give again', 'The listener gets all messages again that it gave up at this instance.'],
  'undo-again': ['Repeat the undo', 'The rollback runs once more. Do not repeat one that was done by hand.'],
  'run-job': ['Run now', 'The job runs once, in addition to its schedules, as soon as no other run is going on.'],
};
/** These change the database, so it does not matter which instance acts. */
const DURABLE_ACTIONS = {
  redeliver: ['Redeliver', 'The listener gets this message again, with new attempts.'],
  'redeliver-all': ['Redeliver all', 'The listener gets all its stored dead letters again, with new attempts.'],
  discard: ['Discard', 'This dead letter is deleted, and the listener never handles its message. This cannot be undone.'],
  'discard-all': ['Discard all', 'All stored dead letters of the listener are deleted, also those that the page does not show. This cannot be undone.'],
  retire: ['Retire', 'The backlog of the listener is deleted, and no further messages are kept for it. This cannot be undone.'],
  'retry-rollback': ['Retry now', 'An instance runs the rollback now. Do not retry one that was done by hand.'],
  resolve: ['Mark as resolved', 'The rollback will not run, so undo the work by hand. The id and the locks of the operation are free again. This cannot be undone.'],
};
const byId = (id) => document.getElementById(id);
let timer;
let latest = 0;
/** The name of the job whose history is open. */
let openJob = '';

/** Children that are texts stay texts. */
function element(tag, properties, ...children) {
  const node = Object.assign(document.createElement(tag), properties);
  node.append(...children.filter((child) => child != null));
  return node;
}

function time(millis) {
  const seconds = Math.floor(millis / 1000);
  if (seconds < 120) return `${seconds} s`;
  return seconds < 7200 ? `${Math.floor(seconds / 60)} min` : `${Math.floor(seconds / 3600)} h`;
}

const date = (instant) => new Date(instant).toLocaleString();

async function request(query, options = {}) {
  const headers = { Accept: 'application/json', ...options.headers };
  const response = await fetch(location.origin + location.pathname + query, { ...options, headers, cache: 'no-store', signal: AbortSignal.timeout(40000) });
  if (!response.ok) throw new Error(`The server answered ${response.status}.`);
  return response.json();
}

/** The token of Spring Security, from its cookie or from the page. */
function csrf() {
  const cookie = document.cookie.match(/(?:^|; )XSRF-TOKEN=([^;]*)/);
  const [name, value] = byId('csrf').content.split(' ');
  return [value && { [name]: value }, cookie && { 'X-XSRF-TOKEN': cookie[1] }].find(Boolean);
}

async function act(action) {
  byId('ask').close();
  try {
    const headers = { 'Content-Type': 'application/json', ...csrf() };
    byId('outcome').textContent = (await request('', { method: 'POST', headers, body: JSON.stringify(action) })).outcome;
  } catch (failure) {
    byId('outcome').textContent = `The action was not confirmed. ${failure.message}`;
  }
  refresh();
}

function button(action, subject) {
  // Within a frame, another site could trick the user into a click
  if (!action || top !== self) return null;
  const durable = DURABLE_ACTIONS[action.action];
  const [label, consequence] = durable ?? ACTIONS[action.action];
  const onclick = () => {
    byId('question').textContent = durable ? `${label}?` : `${label} at ${action.node}?`;
    byId('consequence').textContent = `${subject} ${consequence}`;
    Object.assign(byId('yes'), { textContent: label, onclick: () => act(action) });
    byId('ask').showModal();
  };
  return element('button', { onclick }, label);
}

function disclosure(summary, details, ...more) {
  const pairs = Object.entries(details).flatMap(([name, value]) => [element('dt', {}, name), element('dd', {}, value)]);
  return element('details', {}, summary, element('dl', {}, ...pairs), ...more);
}

const problem = ({ id, sentence, remedy, details, action }) => element('article', { key: id },
  disclosure(element('summary', {}, sentence), details), element('p', {}, remedy), button(action, sentence));

function lock({ id, lock, heldBy, millis, waiting, waiters, details, action }) {
  const node = (text) => element('span', { className: 'node' }, text);
  const edge = (text) => element('span', { className: text && 'edge' }, text);
  const graph = element('summary', { className: 'graph' },
    element('span', {}, ...waiters.map(node), waiting > waiters.length ? `and ${waiting - waiters.length} more` : null),
    edge(waiting ? 'waiting for' : ''), element('b', { className: 'node' }, lock), edge(`held ${time(millis)} by`), node(heldBy ?? 'unknown'));
  return element('article', { key: id }, disclosure(graph, details, button(action, `${lock}.`)));
}

function table(headings, rows) {
  const row = (tag) => (cells) => element('tr', { key: `${cells[0]}` }, ...cells.map((cell) => element(tag, {}, cell)));
  const all = element('table', {}, element('thead', {}, row('th')(headings)), element('tbody', {}, ...rows.map(row('td'))));
  return rows.length ? [element('div', { className: 'table' }, all)] : [];
}

/** Changes only what differs, so that focus, open details and the place of a screen reader stay. */
function update(parent, children) {
  children.forEach((child, index) => {
    const old = [...parent.childNodes].slice(index).find((each) => each.nodeName === child.nodeName && each.key === child.key);
    if (!old || old !== parent.childNodes[index]) parent.insertBefore(old ?? child, parent.childNodes[index] ?? null);
    if (old instanceof Element) {
      update(Object.assign(old, { className: child.className, onclick: child.onclick }), [...child.childNodes]);
    } else if (old && old.data !== child.data) {
      old.data = child.data;
    }
  });
  [...parent.childNodes].slice(children.length).forEach((left) => left.remove());
}

function verdict(text, className) {
  update(Object.assign(byId('verdict'), { className }), [new Text(text)]);
  document.title = `${text} · Coordination`;
}

function instance({ node, answers, version, held, waiting, links }) {
  const state = element('span', { className: answers ? 'good' : 'bad' }, answers ? 'answers' : 'does not answer');
  const ways = links.map((link) => `${link.node} ${link.up ? 'through the store' : 'down'}`).join(', ');
  return [node, state, ...(answers ? [version, held, waiting, ways || 'all direct'] : ['', '', '', ''])];
}

/** The last column appears only if an instance has durable operations. */
function instances(all) {
  const headings = ['Instance', 'State', 'Version', 'Locks', 'Waiters', 'Links'];
  if (all.every((it) => it.recovered == null)) return table(headings, all.map(instance));
  return table([...headings, 'Recovered operations'], all.map((it) => [...instance(it), it.recovered]));
}

const buttons = (actions, subject) => element('span', {}, ...actions.map((action) => button(action, subject)));
const marked = (text, isBad) => element('span', { className: isBad ? 'bad' : '' }, text);

function durableListener({ topic, listener, oncePerApplication, messages, millis, deadLetters, instances, actions }) {
  const runs = oncePerApplication ? 'once per application' : 'on each instance';
  return [listener || 'no listener', topic, listener && runs, marked(instances.join(', ') || 'none', !instances.length), messages,
    messages ? time(millis) : '', marked(deadLetters, deadLetters), buttons(actions, `${listener} of ${topic}: backlog ${messages}, dead letters ${deadLetters}.`)];
}

const storedDeadLetter = ({ message, topic, subscriber, node, at, failure, actions }) =>
  [message, topic, subscriber, node, date(at), failure, buttons(actions, `${message} for ${subscriber}.`)];

const stuckOperation = ({ operation, node, startedAt, tries, nextTry, problem, actions }) =>
  [operation, `${date(startedAt)} on ${node}`, tries, nextTry, element('span', { className: 'long' }, problem),
    buttons(actions, `${operation}.`)];

const durableOperations = ({ now, stuck }) => [
  element('p', { className: 'quiet' }, now ? `On all instances: ${now.open} open, ${now.stuck} of them stuck.` : 'No current numbers.'),
  ...table(['Operation', 'Began', 'Tries', 'Next try', 'Problem', 'Actions'], stuck.map(stuckOperation)),
];

/** Reads a duration such as PT1M2.5S. */
function duration(text) {
  const [hours, minutes, seconds] = ['H', 'M', 'S'].map((unit) => Number(text.match(`([\\d.]+)${unit}`)?.[1] ?? 0));
  const millis = Math.round(((hours * 60 + minutes) * 60 + seconds) * 1000);
  return millis < 1000 ? `${millis} ms` : time(millis);
}

const outcomeOf = ({ outcome, failure }) => marked(failure ? `${outcome}: ${failure}` : outcome, outcome === 'failed' || outcome === 'crashed');

function showHistory(name) {
  openJob = byId('job').textContent = name;
  update(byId('runs'), [element('p', { className: 'quiet' }, 'Loading.')]);
  byId('history').showModal();
  refresh();
}

function job({ name, schedules, instances, running, lastRun, nextRun, lastSuccess, failures, overdue, keepsFailing, action }) {
  const state = [overdue && 'overdue', failures && `${failures} failed in a row`, running && `running on ${running.instance} for ${duration(running.duration)}`];
  return [name, schedules.join(', '), instances, marked(state.filter(Boolean).join(', ') || 'idle', overdue || keepsFailing),
    lastRun ? `${date(lastRun.startedAt)} on ${lastRun.instance}, ${lastRun.outcome}` : 'none', lastSuccess ? date(lastSuccess) : 'never', nextRun ? date(nextRun) : 'none',
    element('span', {}, element('button', { onclick: () => showHistory(name) }, 'History'), button(action, `${name}.`))];
}

const scheduledJobs = ({ jobs, complete }) => [
  element('p', { className: 'quiet' }, `${jobs.length} ${jobs.length === 1 ? 'job' : 'jobs'}${complete ? '' : ', and more that are not listed'}.`),
  ...table(['Job', 'Schedules', 'Instances', 'State', 'Last run', 'Last success', 'Next run', 'Actions'], jobs.map(job)),
];

function runs({ running, history = [] } = {}) {
  return table(['Tick', 'Cause', 'Instance', 'Began', 'Duration', 'Outcome'], [running, ...history].filter(Boolean).map((run) =>
    [date(run.tick), run.attempt > 1 ? `${run.cause}, attempt ${run.attempt}` : run.cause, run.instance, date(run.startedAt), duration(run.duration), outcomeOf(run)]));
}

function draw(all) {
  const count = all.problems.length;
  verdict(count === 1 ? '1 problem' : `${count || 'No'} problems`, count ? 'bad' : 'good');
  byId('seen').textContent = `Seen from ${all.askedAt} at ${new Date().toLocaleTimeString()}`;
  update(byId('problems'), all.problems.map(problem));
  byId('journal').hidden = !all.durableOperations;
  byId('jobs').hidden = !all.scheduledJobs;
  Object.entries({
    instances: instances(all.instances),
    locks: all.locks.map(lock),
    permits: table(['Lock', 'In use', 'Waiters'], all.permits.map((it) => [`${it.name} ${it.key}`.trim(), `${it.held} of ${it.permits}`, it.waiting])),
    leaders: table(['Group', 'Leader', 'Term', 'For', 'Action'], all.leaders.map((it) => [it.group, it.node, it.term, time(it.millis), button(it.action, `${it.group}.`)])),
    operations: table(['Operation', 'Key', 'Instance', 'State', 'For', 'Thread'], all.operations.map((it) => [it.name, it.key, it.node, it.state, time(it.millis), it.thread])),
    durableOperations: all.durableOperations ? durableOperations(all.durableOperations) : [],
    scheduledJobs: all.scheduledJobs ? scheduledJobs(all.scheduledJobs) : [],
    runs: runs(all.scheduledJobs?.jobs.find((it) => it.name === openJob)),
    states: table(['Name', 'Instance', 'State', 'Version'], all.states.map((it) => [it.name, it.node, it.state, it.version])),
    durableListeners: table(['Listener', 'Topic', 'Runs', 'Instances', 'Backlog', 'Oldest', 'Dead letters', 'Actions'], all.durableListeners.map(durableListener)),
    storedDeadLetters: table(['Message', 'Topic', 'Listener', 'Instance', 'Failed', 'Failure', 'Actions'], all.storedDeadLetters.map(storedDeadLetter)),
    deadLetters: table(['Message', 'Topic', 'Listener', 'Instance', 'Failure'], all.deadLetters.map((it) => [it.message, it.topic, it.subscriber, it.node, it.failure])),
    timeline: table(['Instance', 'Ago', 'Event'], all.timeline.map((it) => [it.node, time(it.millis), it.text])),
  }).forEach(([id, nodes]) => update(byId(id), nodes.length ? nodes : [element('p', { className: 'quiet' }, 'None.')]));
}

async function refresh() {
  clearTimeout(timer);
  const mine = ++latest;
  const all = await request(`?${new URLSearchParams({ search: byId('search').value.trim(), job: openJob })}`).catch((failure) => failure);
  if (mine !== latest) return;
  if (all instanceof Error) {
    verdict(`This view is out of date. ${all.message}`, 'bad');
  } else {
    draw(all);
  }
  timer = setTimeout(refreshIfWatched, EVERY);
}

function refreshIfWatched() {
  if (byId('live').checked && !document.hidden) refresh();
}

byId('no').onclick = () => byId('ask').close();
byId('close').onclick = () => byId('history').close();
byId('history').onclose = () => { openJob = ''; };
byId('search').onchange = refresh;
byId('live').onchange = document.onvisibilitychange = refreshIfWatched;
refresh();
