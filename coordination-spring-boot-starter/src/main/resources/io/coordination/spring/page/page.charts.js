// The six charts of the last 15 minutes.

const CHART_STEPS = 60;
const CHART_HEIGHT = 100;
const STEPS_PER_MINUTE = 4;

const sum = (points, value) => points.reduce((total, point) => total + value(point), 0);

function meanWait(points) {
  return sum(points, (it) => it.waitMillis * it.acquisitions) / (sum(points, (it) => it.acquisitions) || 1);
}

/** One bar for each step, with the latest at the right edge. Each has a tooltip over the whole height. */
function bars(values, peak, format, stepMillis) {
  return values.map((value, index) => {
    const age = values.length - 1 - index;
    const x = `${CHART_STEPS - 1 - age}`;
    const height = value ? Math.max(3, CHART_HEIGHT * value / peak) : 0;
    return svg('g', {},
      svg('title', {}, `${format(value)}, ${age ? `${time(age * stepMillis)} ago` : 'now'}`),
      svg('rect', { class: 'column', x, width: 1, height: CHART_HEIGHT }),
      svg('rect', { x, y: CHART_HEIGHT - height, width: 0.8, height: `${height}` }));
  });
}

function chart({ points, stepMillis }, { field, title, figure, unit, counted, format = number }) {
  const values = points.map((point) => point[field]);
  const peak = Math.max(0, ...values);
  const description = `${title} in the last 15 minutes: from ${format(values[0] ?? 0)} to ${format(values.at(-1) ?? 0)}, peak ${format(peak)}`;
  return element('figure', { key: field, id: `chart-${field}`, class: 'card' },
    element('figcaption', {}, element('h3', {}, title), element('b', {}, format(figure)), ' ', element('span', { class: 'quiet' }, unit),
      field === 'failures' && figure ? element('button', { onclick: showFailures, 'aria-label': 'Show the failures' }, 'Show') : null,
      counted ? element('span', { class: 'quiet counted' }, counted) : null),
    svg('svg', { viewBox: `0 0 ${CHART_STEPS} ${CHART_HEIGHT}`, preserveAspectRatio: 'none', role: 'img', 'aria-label': description },
      ...bars(values, peak, format, stepMillis)),
    element('p', { class: 'axis', 'aria-hidden': 'true' }, element('span', {}, '−15 min'), element('span', {}, `peak ${format(peak)}`)));
}

function charts(data) {
  const { points, now } = data;
  const lastMinute = points.slice(-STEPS_PER_MINUTE);
  return [
    { field: 'locksPerSecond', title: 'Locks per second', figure: points.at(-1)?.locksPerSecond ?? 0, unit: 'now' },
    { field: 'waitMillis', title: 'Mean wait time', figure: meanWait(lastMinute), unit: 'last minute', format: time },
    { field: 'waiters', title: 'Waiters', figure: now.waiters, unit: 'now' },
    { field: 'queued', title: 'Queued operations', figure: now.queued, unit: 'now' },
    { field: 'backlog', title: 'Message backlog', figure: now.backlog, unit: 'now' },
    { field: 'failures', title: 'Failures', figure: sum(points, (it) => it.failures), unit: 'in 15 min', counted: 'failed locks, operations and rollbacks; dead letters' },
  ].map((definition) => chart(data, definition));
}
