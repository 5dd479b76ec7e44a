/** A short, unique selector of an element. */
function selector(node) {
  if (node.id) {
    return `#${node.id}`;
  }
  if (node.matches('a[href]')) {
    return `a[href='${node.getAttribute('href')}']`;
  }
  const owner = node.closest('[id]');
  return `${owner ? `#${owner.id} ` : ''}${node.localName}${node.className ? `.${node.className}` : ''}`;
}

const focused = () => selector(document.activeElement);

/** All controls and links that the Tab key should reach. */
const targets = () =>
  [...document.querySelectorAll('button, input, select, textarea, summary, a[href]')]
    .filter((node) => node.checkVisibility() && node.tabIndex >= 0)
    .map(selector);
