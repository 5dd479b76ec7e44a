import * as api from './api.js';
import { item, orEmpty, sendOnPress, show } from './demo.js';
import { byId, element } from './dom.js';

const LINES = { QUESTION: '“Is seat B4 free?”', ANSWER: '“Yes, it is.”' };
const KINDS = { SENT: ['plain', 'Sent'], HELD_BACK: ['wait', 'Held back'], DELIVERED: ['good', 'Delivered'] };

let started = null;
let others = [];

export function start(redraw) {
  byId('delay-form').addEventListener('submit', (event) => event.preventDefault());
  sendOnPress('ask', 'order-problem', () => ask(api.ask), redraw);
  sendOnPress('ask-listener', 'order-problem', () => ask(askWithListener), redraw);
}

async function ask(send) {
  if (byId('delay-form').reportValidity()) {
    started = await send(byId('delay').value);
  }
}

async function askWithListener(delaySeconds) {
  await api.cutLink(others.at(-1), delaySeconds);
  return { ...(await api.askWithListener()), hasListener: true };
}

/** Draws the latest conversation of this page as each instance has seen it. */
export async function refresh(self, all) {
  others = all.map(({ name }) => name).filter((name) => name !== self.name);
  if (!started) {
    show('order-result', 'Ask a question to see what each instance receives.');
    return;
  }
  const { id, asks, answers, waits, hasListener } = started;
  const views = await api.conversation(id);
  const names = [asks, answers, waits].sort();
  const column = (name, role) =>
    element(
      'div',
      { class: 'panel' },
      element('h3', {}, `${name} ${role}`),
      element('p', { class: 'clock', hidden: Boolean(hasListener) }, `Its own clock: ${clockText(views[name]?.clock ?? {}, names)}`),
      element('ol', { class: 'items' }, ...orEmpty((views[name]?.events ?? []).map((event) => entry(event, names)), hasListener ? 'Nothing delivered.' : 'No response.')),
    );
  show('conversation', column(asks, 'asks'), column(answers, 'answers'), column(waits, 'gets the question late'));
  show('order-result', (hasListener ? listenerResult : result)(views[waits], asks, waits));
}

function entry({ kind, line, clock }, names) {
  const [tone, label] = KINDS[kind];
  return item(tone, `${label}: ${LINES[line]}`, started.hasListener ? '' : clockText(clock, names));
}

const clockText = (clock, names) => `[${names.map((name) => `${name}: ${clock[name] ?? 0}`).join(', ')}]`;

function result(view, asks, waits) {
  if (!view) {
    return `${waits} does not respond, or has forgotten this conversation.`;
  }
  return view.events.some(({ kind }) => kind === 'DELIVERED')
    ? `The answer arrived first, but ${waits} delivered the question first.`
    : `The answer is waiting. Its clock counts one message from ${asks}, which ${waits} has not received yet.`;
}

function listenerResult(view, asks, waits) {
  return view
    ? `The listener on ${waits} got the question first.`
    : `${waits} has not got the question from ${asks} yet, so its listener does not get the answer either.`;
}
