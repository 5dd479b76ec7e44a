/** All visible controls and links. */
const targets = () => [...document.querySelectorAll('button, input, select, a[href]')].filter((node) => node.checkVisibility());

/** The elements that extend beyond the window, or beyond the card that contains them. */
function overflowing() {
  return [...document.body.querySelectorAll('*')]
    .filter((node) => node.checkVisibility() && !node.closest('.skip, .visually-hidden'))
    .filter((node) => exceeds(node, node.parentElement.closest('.panel, .ticket, .instance, .meters')) || scrolls(node))
    .map(name);
}

function exceeds(node, card) {
  const { left, right } = node.getBoundingClientRect();
  const bounds = card?.getBoundingClientRect() ?? { left: 0, right: innerWidth };
  return left < bounds.left || right > bounds.right;
}

const scrolls = (node) => getComputedStyle(node).overflowX === 'auto' && node.scrollWidth > node.clientWidth;

/**
 * The controls that are hard to tap: covered by another element, or smaller than 24 by 24 pixels and closer than that
 * to another control (WCAG 2.5.8). Links inside a sentence are exempt.
 */
function untappable() {
  const controls = targets().filter((node) => !node.matches('.skip, p a'));
  return controls.filter((node) => isCovered(node) || (isSmall(node) && isCrowded(node, controls))).map(name);
}

function isCovered(node) {
  node.scrollIntoView({ block: 'center', behavior: 'instant' });
  const { x, y } = center(node);
  return !node.contains(document.elementFromPoint(x, y));
}

function isSmall(node) {
  const { width, height } = node.getBoundingClientRect();
  return width < 24 || height < 24;
}

/** Allows half a pixel for rounding in the layout. */
function isCrowded(node, others) {
  const here = center(node);
  return others.some((other) => other !== node && Math.hypot(here.x - center(other).x, here.y - center(other).y) < 23.5);
}

function center(node) {
  const { left, top, width, height } = node.getBoundingClientRect();
  return { x: left + width / 2, y: top + height / 2 };
}

function name(node) {
  const { left, top, width, height } = node.getBoundingClientRect();
  const box = [left, top, width, height].map(Math.round).join(' ');
  return `${node.localName} "${node.ariaLabel ?? node.innerText ?? ''}" at ${box}`;
}
