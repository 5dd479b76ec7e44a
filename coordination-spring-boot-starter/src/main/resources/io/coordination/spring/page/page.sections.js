// Turns the JSON of the endpoint into the content of each card. A function returns an empty list if there is nothing to show.

function disclosure(summary, details, ...more) {
  const pairs = Object.entries(details).flatMap(([name, value]) => [element('dt', {}, name), element('dd', {}, value)]);
  return element('details', {}, summary, element('dl', {}, ...pairs), ...more);
}

function problem({ id, sentence, remedy, alternative, details, action }) {
  const control = button(action, sentence);
  const { Consequences: consequences, ...rest } = details;
  const excerpt = (text) => (text ? element('p', { class: 'excerpt' }, text) : null);
  return element('article', { key: id, class: 'card problem' },
    element('h3', {}, sentence),
    excerpt(details.Cause), excerpt(details.Arguments),
    consequences ? element('ul', {}, ...consequences.split('\n').map((text) => element('li', {}, text))) : null,
    element('p', {}, control || !alternative ? remedy : `${remedy} ${alternative}`),
    control,
    Object.keys(rest).length ? disclosure(element('summary', {}, 'Details'), rest) : null);
}

function share(value, maximum, text) {
  const bar = svg('svg', { class: 'share', viewBox: '0 0 100 1', preserveAspectRatio: 'none', 'aria-hidden': 'true' },
    svg('rect', { width: `${100 * value / (maximum || 1)}`, height: 1 }));
  return element('span', {}, bar, text);
}

const contendedLocks = (all) => table('Most contended locks', all, {
  Lock: (it) => it.lock,
  'Total wait': (it) => share(it.totalMillis, all[0].totalMillis, time(it.totalMillis)),
  Waits: (it) => number(it.waits),
  'Mean wait': (it) => time(it.totalMillis / it.waits),
  'Longest wait': (it) => time(it.maxMillis),
  'Not acquired': (it) => (it.failed ? badge(number(it.failed), 'bad') : ''),
});

function lock({ id, lock, heldBy, millis, waiting, waiters, details, action }) {
  const node = (text) => element('span', { class: 'node' }, text);
  const edge = (text) => element('span', { class: text && 'edge' }, text);
  const graph = element('summary', { class: 'graph' },
    element('span', {}, ...waiters.map(node), waiting > waiters.length ? `and ${waiting - waiters.length} more` : null),
    edge(waiting ? 'waiting for' : ''), element('b', { class: 'node' }, lock), edge(`held for ${time(millis)} by`), node(heldBy ?? 'unknown'));
  return element('article', { key: id }, disclosure(graph, details, button(action, `${lock}.`)));
}

const endedLocks = (all) => table('Recently held locks', all, {
  Lock: (it) => `${it.name} ${it.key}`.trim(),
  Instance: (it) => it.node,
  Acquired: (it) => date(it.since),
  'Held for': (it) => time(it.millis),
  End: (it) => badge(it.end, it.end === 'released' ? 'plain' : 'bad'),
});

const contentTitle = (content) => [content.type, content.key && `key ${content.key}`].filter(Boolean).join(', ');

const messageContent = ({ content, message }) => element('span', { class: 'content' },
  contentTitle(content),
  element('code', {}, content.payload ?? '(hidden)'),
  ...[content.headers, message].filter(Boolean).map((text) => element('span', { class: 'quiet' }, text)));

const timerTable = (rows) => table('Timers', rows, {
  Id: (it) => it.id,
  Topic: (it) => it.topic,
  Message: messageContent,
  Due: (it) => date(it.dueAt),
  State: (it) => (it.late ? badge(`${time(-it.millis)} late`, 'bad') : `in ${time(Math.max(0, it.millis))}`),
  Actions: (it) => buttons(it.actions, `Timer ${it.id} of the topic ${it.topic}.`),
});

function timers({ pending, rows }) {
  if (!rows.length) return [note('No timer is pending.')];
  return [...timerTable(rows), ...(pending > rows.length ? [note(`The first ${rows.length} of ${count(pending, 'timer')}.`)] : [])];
}

const permits = (all) => table('Permits', all, {
  Lock: (it) => `${it.name} ${it.key}`.trim(),
  'In use': (it) => share(it.held, it.permits, `${it.held} of ${it.permits}`),
  Waiters: (it) => it.waiting || '',
});

const outcome = (run) => badge(run.outcome, { failed: 'bad', crashed: 'bad', succeeded: 'good' }[run.outcome] ?? 'plain');

const paused = (pause) => pause && `paused by ${pause.by} since ${date(pause.since)}`;

function jobState({ running, failures, overdue, keepsFailing, longRun, pause }) {
  const parts = [paused(pause), overdue && 'overdue', failures && `${failures} failed in a row`, running && `running on ${running.instance} for ${duration(running.duration)}`];
  return badge(parts.filter(Boolean).join(', ') || 'idle', overdue || keepsFailing || longRun || pause ? 'bad' : running ? 'busy' : 'plain');
}

const historyButton = (name) => element('button', { onclick: () => showHistory(name), 'aria-label': `History: ${name}` }, 'History');

const scheduledJobs = ({ jobs, complete }) => [
  ...(complete ? [] : [note('Some jobs are not listed.')]),
  ...table('Jobs', jobs, {
    Job: (it) => it.name,
    State: jobState,
    Schedules: (it) => element('span', { title: it.schedules.join('; ') }, it.scheduleText ?? it.schedules.join('; ')),
    Instances: (it) => it.instances,
    'Last run': ({ lastRun }) => lastRun && element('span', {}, `${date(lastRun.startedAt)} on ${lastRun.instance} `, outcome(lastRun)),
    'Last success': (it) => it.lastSuccess && date(it.lastSuccess),
    'Next run': (it) => it.nextRun && date(it.nextRun),
    Actions: (it) => buttonRow(historyButton(it.name), button(it.action, `${it.name}.`), button(it.pauseAction, `${it.name}.`)),
  }),
];

function runs({ running, history = [] } = {}) {
  const all = [running, ...history].filter(Boolean);
  return all.length ? table('Runs', all, {
    Tick: (it) => date(it.tick),
    Cause: (it) => (it.attempt > 1 ? `${it.cause}, attempt ${it.attempt}` : it.cause),
    Instance: (it) => it.instance,
    Started: (it) => date(it.startedAt),
    Duration: (it) => duration(it.duration),
    Outcome: outcome,
    Skipped: (it) => it.skipReason && `${number(it.skippedTicks)}, ${it.skipReason}`,
    Failure: (it) => [it.failure, it.message].filter(Boolean).join(': '),
  }) : [note('This job has not run yet.')];
}

const durableOperations = ({ now, stuck }) => [
  ...(now?.open ? [note(`On all instances: ${now.open} open, ${now.stuck} of them stuck.`)] : []),
  ...table('Stuck operations', stuck, {
    'Stuck operation': (it) => it.operation,
    Arguments: (it) => it.arguments && element('span', { class: 'content arguments' }, element('code', {}, it.arguments)),
    Started: (it) => date(it.startedAt),
    Instance: (it) => it.node,
    Attempts: (it) => it.tries,
    'Next attempt': (it) => it.nextTry,
    Problem: (it) => it.problem,
    Actions: (it) => buttons(it.actions, `${it.operation}.`),
  }),
];

const operations = (label, all) => table(label, all, {
  Operation: (it) => it.name,
  Id: (it) => it.id,
  Key: (it) => it.key,
  Instance: (it) => it.node,
  State: (it) => badge(it.state, it.failure ? 'bad' : it.state === 'running' ? 'busy' : 'plain'),
  Priority: (it) => it.priority,
  Duration: (it) => time(it.millis),
  Thread: (it) => it.thread,
  Failure: (it) => it.failure,
});

const durableListeners = (all) => table('Durable listeners', all, {
  Listener: (it) => it.listener || 'no listener',
  Topic: (it) => it.topic,
  Runs: (it) => it.listener && (it.oncePerApplication ? 'once per application' : 'on each instance'),
  Instances: (it) => instanceList(it.instances) || badge('none', 'bad'),
  State: (it) => it.pause && badge(paused(it.pause), 'bad'),
  Backlog: (it) => number(it.messages),
  Oldest: (it) => (it.messages ? time(it.millis) : ''),
  'Dead letters': (it) => (it.deadLetters ? badge(number(it.deadLetters), 'bad') : ''),
  Actions: (it) => buttons(it.actions, `${it.listener} of ${it.topic}: backlog ${it.messages}, dead letters ${it.deadLetters}.`),
});

const messages = (all) => table('Durable messages', all, {
  Message: messageContent,
  Topic: (it) => it.topic,
  'Waiting for': (it) => it.pendingFor.join(', ') || 'no listener',
});

/** Only stored dead letters have a time and actions. */
const deadLetters = (label, all) => table(label, all, {
  Message: messageContent,
  Topic: (it) => it.topic,
  Listener: (it) => it.subscriber,
  Instance: (it) => it.node,
  Failed: (it) => it.at && date(it.at),
  Failure: (it) => it.failure,
  Actions: (it) => buttons(it.actions ?? [], `${contentTitle(it.content)} ${it.content.payload ?? it.message} for ${it.subscriber}.`.trim()),
});

const caches = (all) => table('Caches', all, {
  Cache: (it) => it.name,
  Instance: (it) => it.node,
  'Evictions sent': (it) => number(it.sent),
  'Evictions received': (it) => number(it.received),
  'Discarded loads': (it) => number(it.discardedLoads),
  Clears: (it) => Object.entries(it.clears).map(([reason, count]) => `${reason.replaceAll('-', ' ')}: ${number(count)}`).join(', ') || '0',
});

const instances = (all) => table('Instances', all, {
  Instance: (it) => it.node,
  State: (it) => (it.answers ? badge('up', 'good') : badge('not responding', 'bad')),
  Version: (it) => (it.version === 'unknown' ? '' : it.version),
  'Held locks': (it) => (it.answers ? number(it.held) : ''),
  Waiters: (it) => (it.answers ? number(it.waiting) : ''),
  Links: (it) => it.links.map((link) => `${link.node} ${link.up ? 'through the store' : 'down'}`).join(', '),
  'Recovered operations': (it) => it.recovered || '',
});

const leaders = (all) => table('Leaders', all, {
  Group: (it) => it.group,
  Leader: (it) => it.node,
  Term: (it) => it.term,
  'Leading for': (it) => time(it.millis),
  Actions: (it) => button(it.action, `${it.group}.`),
});

const states = (all) => table('State machines', all, {
  Name: (it) => it.name,
  Instance: (it) => it.node,
  State: (it) => it.state,
  Version: (it) => it.version,
});

function events(all, instanceCount) {
  return table('Events', all, {
    Event: (it) => it.text,
    When: (it) => `${time(it.millis)} ago`,
    Repeated: (it) => (it.times > 1 ? `${it.times} times in ${time(it.firstMillis - it.millis)}` : ''),
    'Reported by': ({ nodes }) => (nodes.length > 1 && nodes.length === instanceCount ? 'all instances' : instanceList(nodes)),
  });
}

/** The content of the cards, by the id of its element. */
const sections = (all) => ({
  problems: all.problems.map(problem),
  contendedLocks: contendedLocks(all.contendedLocks),
  locks: all.locks.map(lock),
  permits: permits(all.permits),
  scheduledJobs: all.scheduledJobs ? scheduledJobs(all.scheduledJobs) : [],
  durableOperations: all.durableOperations ? durableOperations(all.durableOperations) : [],
  operations: operations('Running and queued operations', all.operations),
  durableListeners: durableListeners(all.durableListeners),
  storedDeadLetters: deadLetters('Stored dead letters', all.storedDeadLetters),
  deadLetters: deadLetters('Dead letters in memory', all.deadLetters),
  timers: all.timers ? timers(all.timers) : [],
  caches: caches(all.caches ?? []),
  instances: instances(all.instances),
  leaders: leaders(all.leaders),
  states: states(all.states),
  events: events(all.events, all.instances.length),
});

/** The search for everything that the chart of failures counts. */
const FAILURES = 'is:failed';
const failedRollbacks = ({ problems }) => problems.filter(({ id }) => id.startsWith('rollback '));
const refusedLocks = (all) => all.contendedLocks.filter(({ failed }) => failed);

/** The content of the cards during a search. */
const searchSections = ({ found, ...all }) => ({
  problems: searchText === FAILURES ? failedRollbacks(all).map(problem) : [],
  contendedLocks: contendedLocks(searchText === FAILURES ? refusedLocks(all) : []),
  locks: all.locks.map(lock),
  permits: permits(all.permits),
  endedLocks: endedLocks(found.endedLocks),
  durableOperations: durableOperations({ stuck: found.stuckOperations }),
  foundOperations: operations('Current and recent operations', found.operations),
  messages: messages(found.messages),
  storedDeadLetters: deadLetters('Stored dead letters', found.storedDeadLetters),
  deadLetters: deadLetters('Dead letters in memory', found.deadLetters),
  timers: timerTable(found.timers),
  events: events(found.events, all.instances.length),
});
