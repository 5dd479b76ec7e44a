// Builds and updates elements, and formats values.

const byId = (id) => document.getElementById(id);

/** Strings among the children become text nodes, never HTML. `key` identifies an element for `update`. */
function fill(node, { key, onclick, ...attributes }, children) {
  Object.assign(node, { key, onclick });
  Object.entries(attributes).filter(([, value]) => value).forEach(([name, value]) => node.setAttribute(name, value));
  node.append(...children.filter((child) => child != null));
  return node;
}

const element = (tag, properties, ...children) => fill(document.createElement(tag), properties, children);
const svg = (tag, properties, ...children) => fill(document.createElementNS('http://www.w3.org/2000/svg', tag), properties, children);
const note = (text) => element('p', { class: 'quiet' }, text);
const badge = (text, kind) => element('span', { class: `badge ${kind}` }, text);

function copyAttributes(from, to) {
  // The user opens details, so a refresh must not close them
  to.getAttributeNames().filter((name) => name !== 'open' && !from.hasAttribute(name)).forEach((name) => to.removeAttribute(name));
  [...from.attributes].filter(({ name, value }) => to.getAttribute(name) !== value).forEach(({ name, value }) => to.setAttribute(name, value));
  to.onclick = from.onclick;
}

/** Changes only what differs, so that the focus, open details and the position of a screen reader stay. */
function update(parent, children) {
  children.forEach((child, index) => {
    const old = [...parent.childNodes].slice(index).find((each) => each.nodeName === child.nodeName && each.key === child.key);
    if (!old || old !== parent.childNodes[index]) parent.insertBefore(old ?? child, parent.childNodes[index] ?? null);
    if (old instanceof Element) {
      copyAttributes(child, old);
      update(old, [...child.childNodes]);
    } else if (old && old.data !== child.data) {
      old.data = child.data;
    }
  });
  [...parent.childNodes].slice(children.length).forEach((left) => left.remove());
}

const MAX_UNBROKEN_LENGTH = 14;
const textOf = (value) => `${value?.textContent ?? value ?? ''}`;

function cell(heading, value) {
  const text = textOf(value);
  const kind = text.length <= MAX_UNBROKEN_LENGTH ? 'short' : text.length > 3 * MAX_UNBROKEN_LENGTH && 'long';
  return element('td', { key: heading, role: 'cell', 'data-label': heading, class: kind }, text ? value : null);
}

/**
 * Returns a list with the table, or an empty list if there are no items. `columns` maps each heading to a function of the item.
 * Empty columns are left out. The explicit roles keep it a table for screen readers where the style stacks its cells.
 */
function table(label, items, columns) {
  const shown = Object.entries(columns)
    .map(([heading, value]) => ({ heading, values: items.map((item) => value(item)) }))
    .filter(({ values }) => values.some(textOf));
  if (!shown.length) return [];
  const headings = shown.map(({ heading }) => element('th', { key: heading, role: 'columnheader', scope: 'col' }, heading));
  const rows = shown[0].values.map((first, index) =>
    element('tr', { key: textOf(first), role: 'row' }, ...shown.map(({ heading, values }) => cell(heading, values[index]))));
  return [element('table', { role: 'table', 'aria-label': label },
    element('thead', {}, element('tr', { role: 'row' }, ...headings)), element('tbody', {}, ...rows))];
}

const number = (value) => value.toLocaleString('en', { maximumFractionDigits: value < 1 ? 2 : value < 10 ? 1 : 0 });
const count = (value, noun) => `${number(value)} ${noun}${value === 1 ? '' : 's'}`;

function time(millis) {
  if (millis < 1000) return `${number(millis)} ms`;
  const seconds = millis / 1000;
  if (seconds < 120) return `${seconds < 10 ? number(seconds) : Math.floor(seconds)} s`;
  return seconds < 7200 ? `${Math.floor(seconds / 60)} min` : `${Math.floor(seconds / 3600)} h`;
}

/** Formats an ISO duration such as PT1M2.5S. */
function duration(text) {
  const [hours, minutes, seconds] = ['H', 'M', 'S'].map((unit) => Number(text.match(`([\\d.]+)${unit}`)?.[1] ?? 0));
  return time(((hours * 60 + minutes) * 60 + seconds) * 1000);
}

/** Leaves out the day if it is today. */
function date(instant) {
  const value = new Date(instant);
  return value.toDateString() === new Date().toDateString() ? value.toLocaleTimeString() : value.toLocaleString();
}

const instanceList = (nodes) => (nodes.length > 3 ? count(nodes.length, 'instance') : nodes.join(', '));
