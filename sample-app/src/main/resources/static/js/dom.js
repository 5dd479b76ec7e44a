/** Creates an element with properties and children. Strings become text, never markup. */
export function element(tag, properties = {}, ...children) {
  const node = document.createElement(tag);
  for (const [name, value] of Object.entries(properties)) {
    if (name === 'class') {
      node.className = value;
    } else if (name in node) {
      node[name] = value;
    } else {
      node.setAttribute(name, value);
    }
  }
  node.append(...children);
  return node;
}

/** A term and its value, for a <dl>. */
export const fact = (term, value, className = '') =>
  element('div', { class: className }, element('dt', {}, term), element('dd', {}, value));

/** Enables or disables a button. It uses aria-disabled, so that a disabled button keeps the keyboard focus. */
export const enable = (button, enabled) => button.setAttribute('aria-disabled', `${!enabled}`);

/** A double click counts as one press. */
export const onPress = (button, action) =>
  button.addEventListener('click', ({ detail }) => detail > 1 || button.getAttribute('aria-disabled') === 'true' || action());

export const byId = (id) => document.getElementById(id);
