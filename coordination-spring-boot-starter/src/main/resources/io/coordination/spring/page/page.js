// The status line, the navigation and the refresh.

const REFRESH_MILLIS = 5000;
let timer;
let latestRequest = 0;
/** The name of the job whose history is open. */
let openJob = '';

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

function source({ askedAt, charts: { withoutData } }) {
  const missing = withoutData.length ? ` The charts leave out ${instanceList(withoutData)} (release 0.2).` : '';
  return `Sums over all instances, collected by ${askedAt} at ${new Date().toLocaleTimeString()}.${missing}`;
}

function navigation(problemCount) {
  return [...document.querySelectorAll('section:not([hidden])')].map(({ id, dataset: { name } }) =>
    element('a', { key: id, href: `#${id}` }, name, name === 'Problems' ? badge(problemCount, 'bad') : null));
}

function draw(all) {
  const problems = all.problems.length;
  verdict(problems ? count(problems, 'problem') : 'No problems', problems ? 'bad' : 'good');
  update(byId('facts'), facts(all));
  update(byId('charts'), charts(all.charts));
  byId('seen').textContent = source(all);
  Object.entries(sections(all)).forEach(([id, nodes]) => {
    update(byId(id), nodes);
    byId(id).closest('.card')?.toggleAttribute('hidden', !nodes.length);
  });
  document.querySelectorAll('section').forEach((section) => { section.hidden = !section.querySelector('.card:not([hidden])'); });
  update(byId('navigation'), navigation(problems));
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
  const all = await request(`?${new URLSearchParams({ search: byId('search').value.trim(), job: openJob, timer: byId('timer-id').value })}`).catch((failure) => failure);
  if (thisRequest !== latestRequest) return;
  timer = setTimeout(refreshIfWatched, REFRESH_MILLIS);
  if (all instanceof Error) {
    verdict(`This view is out of date. ${all.message}`, 'bad');
  } else {
    draw(all);
  }
}

function refreshIfWatched() {
  if (byId('live').checked && !document.hidden) refresh();
}

byId('no').onclick = () => byId('confirmation').close();
byId('close').onclick = () => byId('history').close();
byId('history').onclose = () => { openJob = ''; };
byId('search').onchange = byId('timer-id').onchange = refresh;
byId('live').onchange = document.onvisibilitychange = refreshIfWatched;
refresh();
