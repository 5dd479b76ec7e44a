import { Refused } from './api.js';
import { byId, element, onPress } from './dom.js';

/** Lets a button send a request, and shows its failure in the element `problem`. */
export function sendOnPress(button, problem, request, redraw) {
  onPress(byId(button), async () => {
    byId(problem).textContent = '';
    try {
      await request();
    } catch (failure) {
      byId(problem).textContent = failure instanceof Refused ? failure.message : 'The box office did not respond. Try again.';
    }
    redraw();
  });
}

/** An entry of a list. Its `tone` is good, wait, bad or plain. */
export const item = (tone, title, note = '') =>
  element('li', { 'data-tone': tone }, element('b', {}, title), ' ', element('span', {}, note));

export const orEmpty = (items, text) => (items.length ? items : [element('li', { class: 'empty' }, text)]);

/** Replaces the children only if they differ, so that screen readers do not repeat them at each poll. */
export function show(id, ...children) {
  const next = element('div', {}, ...children);
  if (!next.isEqualNode(element('div', {}, ...byId(id).cloneNode(true).childNodes))) {
    byId(id).replaceChildren(...next.childNodes);
  }
}
