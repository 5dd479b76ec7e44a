/**
 * Computes contrast ratios by the formula of WCAG 2, from the computed styles. Translucent colors are blended with
 * their background.
 */
const canvas = new OffscreenCanvas(1, 1).getContext('2d', { willReadFrequently: true });

/** Converts any CSS color to red, green, blue and alpha between 0 and 1. */
function rgba(color) {
  canvas.clearRect(0, 0, 1, 1);
  canvas.fillStyle = color;
  canvas.fillRect(0, 0, 1, 1);
  return [...canvas.getImageData(0, 0, 1, 1).data].map((part) => part / 255);
}

const mix = (above, below, alpha) => above.slice(0, 3).map((part, i) => part * alpha + below[i] * (1 - alpha));
const over = (color, below) => mix(color, below, color[3] ?? 1);

/** The background colors of an element: a single color, or all colors of its gradient. */
function backgrounds(node) {
  if (!node) {
    return [over(rgba('Canvas'), [1, 1, 1])];
  }
  const style = getComputedStyle(node);
  const plain = backgrounds(node.parentElement).map((below) => over(rgba(style.backgroundColor), below));
  const pattern = style.backgroundImage.match(/(rgba?|color|hsla?)\([^()]*\)/g);
  return pattern ? pattern.map((color) => over(rgba(color), plain[0])) : plain;
}

/** The color after applying the opacity of the element and its ancestors. */
function blended(color, node) {
  const opacity = Number(getComputedStyle(node).opacity);
  const here = opacity === 1 ? color : mix(color, backgrounds(node.parentElement)[0], opacity);
  return node.parentElement ? blended(here, node.parentElement) : here;
}

function luminance(color) {
  const [r, g, b] = color.map((part) => (part <= 0.04045 ? part / 12.92 : ((part + 0.055) / 1.055) ** 2.4));
  return 0.2126 * r + 0.7152 * g + 0.0722 * b;
}

function ratio(one, other) {
  const [dark, light] = [luminance(one), luminance(other)].sort((a, b) => a - b);
  return (light + 0.05) / (dark + 0.05);
}

/** The lowest contrast of a color drawn inside an element. */
function contrast(color, node) {
  return Math.min(
    ...backgrounds(node).map((below) => ratio(blended(over(rgba(color), below), node), blended(below, node))),
  );
}

/** Excludes hidden and screen-reader-only text, and disabled controls, which WCAG exempts. */
function readable(node) {
  return node.checkVisibility({ visibilityProperty: true })
    && !node.closest('.visually-hidden, :disabled, [aria-disabled=true], script, noscript');
}

/** A selector for error messages. Elements with the same styling get the same selector. */
const place = (node) => {
  const owner = node.closest('[id]:not(.seat)');
  return `${owner ? `#${owner.id} ` : ''}${node.localName}${node.className ? `.${node.className}` : ''}`;
};

/**
 * Shows the rare states: an unreachable instance, no rush, a refused rush, the offline banner, a lost lease and
 * unbalanced books.
 */
function showRareStates() {
  document.querySelector('.verdict .number').classList.add('none');
  document.querySelector('#history td:last-child').className = 'lost';
  const problem = document.querySelector('.ticket .problem');
  const banner = document.getElementById('banner');
  banner.hidden = false;
  document.querySelector('.instance').dataset.state = 'gone';
  const problems = document.querySelector('.instance .problems');
  problems.hidden = false;
  document.getElementById('revenue').dataset.balanced = 'false';
  [problem, banner, problems].forEach((node) => (node.textContent = 'rare'));
}

/** All texts of the page in document order, with their contrast and color. */
function texts() {
  const found = [];
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  while (walker.nextNode()) {
    const text = walker.currentNode.data.trim();
    const node = walker.currentNode.parentElement;
    if (text && readable(node)) {
      found.push({ text, node });
    }
  }
  document.querySelectorAll('input, select').forEach((node) => found.push({ text: node.value, node }));
  return found.map(({ text, node }) => {
    const { color } = getComputedStyle(node);
    return { text, place: place(node), color: color, contrast: contrast(color, node) };
  });
}

/** The contrast of the focus outline, or 0 if the outline is missing or clipped. */
function focusContrast() {
  const node = document.activeElement;
  const { outlineStyle, outlineWidth, outlineOffset, outlineColor } = getComputedStyle(node);
  const outline = parseFloat(outlineWidth) + parseFloat(outlineOffset);
  const marked = node.matches(':focus-visible') && outlineStyle !== 'none' && parseFloat(outlineWidth) >= 2;
  return marked && unclipped(node.getBoundingClientRect(), outline, node.parentElement)
    ? contrast(outlineColor, node.parentElement)
    : 0;
}

/** Whether a box and its outline are inside all ancestors that clip their content. */
function unclipped(box, outline, ancestor) {
  const clip = ancestor ? ancestor.getBoundingClientRect() : { left: 0, top: 0, right: innerWidth, bottom: innerHeight };
  const clips = !ancestor || getComputedStyle(ancestor).overflow !== 'visible';
  const inside = box.left - outline >= clip.left
    && box.top - outline >= clip.top
    && box.right + outline <= clip.right
    && box.bottom + outline <= clip.bottom;
  return (inside || !clips) && (!ancestor || unclipped(box, outline, ancestor.parentElement));
}
