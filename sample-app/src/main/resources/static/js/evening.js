import * as api from './api.js';
import { byId, element, enable, onPress } from './dom.js';
import { layOut, mark, name, statusLabel } from './house.js';
import * as purchase from './purchase.js';

const MOVES = { ArrowLeft: -1, ArrowRight: 1, ArrowUp: -12, ArrowDown: 12 };
const ACTIONS = {
  reserve: { send: ({ id }, buyer) => api.reserve(id, buyer), done: 'is reserved for you for 2 minutes' },
  buy: { send: purchase.buy, done: 'is yours' },
  crash: { send: purchase.buyAndCrash, done: 'is yours' },
  release: { send: ({ id }, buyer) => api.release(id, buyer), done: 'is free again' },
};

let seats = [];
let chosen = null;
let mayCrash = false;
let pending = false;

export function start(redraw) {
  byId('buyer').value = `guest ${100 + Math.floor(Math.random() * 900)}`;
  byId('evening').addEventListener('keydown', move);
  for (const [id, action] of Object.entries(ACTIONS)) {
    onPress(byId(id), () => act(action, redraw));
  }
  listen();
}

/** Updates a seat as soon as any instance changes it. The next refresh corrects a lost frame. */
function listen() {
  const client = new StompJs.Client({ brokerURL: new URL('stomp', location).href.replace(/^http/, 'ws') });
  client.onConnect = () => client.subscribe('/topic/seats', ({ body }) => {
    const { seatId, change } = JSON.parse(body);
    const seat = seats.find(({ id }) => id === seatId);
    if (seat) {
      mark(byId(`seat-${seatId}`), { status: change === 'FREE_AGAIN' ? 'FREE' : change });
    }
  });
  client.activate();
}

/** Draws this evening's seats, and marks the locked ones. */
export async function refresh(lockedSeats) {
  ({ seats } = await api.show('evening'));
  if (byId('evening').childElementCount === 0) {
    const house = element('div', { class: 'house', role: 'group', ariaLabel: 'Seats of this evening' });
    byId('evening').append(house);
    layOut(house, seats, (seat) => button(seat));
  }
  for (const seat of seats) {
    const node = byId(`seat-${seat.id}`);
    const locked = lockedSeats.has(`${seat.id}`);
    mark(node, seat).classList.toggle('locked', locked);
    node.setAttribute('aria-label', `Seat ${name(seat)}, ${statusLabel(seat)}${locked ? ', locked now' : ''}`);
  }
  await refreshCrashButton();
  enableActions();
}

/** Shows which instance the crash button halts, or why the button is disabled. */
async function refreshCrashButton() {
  const { instance, refusal } = await api.crashButtonState();
  mayCrash = !refusal;
  byId('crash-hint').textContent =
    refusal ?? `The purchase goes to ${instance}, whose process then halts. Another instance refunds the charge and frees the seat.`;
}

function button(seat) {
  const node = element('button', { class: 'seat', type: 'button', id: `seat-${seat.id}` }, `${seat.number}`);
  node.tabIndex = seat === seats[0] ? 0 : -1;
  node.ariaPressed = 'false';
  node.addEventListener('click', () => choose(seat.id));
  node.addEventListener('focus', () => makeTabStop(node));
  return node;
}

function choose(id) {
  chosen = id;
  for (const seat of seats) {
    byId(`seat-${seat.id}`).ariaPressed = `${seat.id === id}`;
  }
  const seat = chosenSeat();
  showStatus(`Seat ${name(seat)} is ${statusLabel(seat)}.`);
  enableActions();
}

async function act({ send, done }, redraw) {
  if (!byId('buyer').reportValidity()) {
    return;
  }
  const seat = chosenSeat();
  showStatus(`Seat ${name(seat)}: waiting for its lock…`);
  pending = true;
  enableActions();
  try {
    await send(seat, byId('buyer').value);
    showStatus(`Seat ${name(seat)} ${done}.`);
  } catch (problem) {
    showStatus(problem instanceof api.Refused ? problem.message : 'The box office did not respond. Try again.');
  }
  pending = false;
  redraw();
}

function move(event) {
  const index = seats.findIndex(({ id }) => event.target.id === `seat-${id}`);
  const next = seats[index + MOVES[event.key]];
  if (index >= 0 && next) {
    event.preventDefault();
    byId(`seat-${next.id}`).focus();
  }
}

function makeTabStop(node) {
  for (const seat of seats) {
    byId(`seat-${seat.id}`).tabIndex = -1;
  }
  node.tabIndex = 0;
}

function enableActions() {
  const status = pending ? null : chosenSeat()?.status;
  const isForSale = status === 'FREE' || status === 'RESERVED';
  enable(byId('reserve'), status === 'FREE');
  enable(byId('buy'), isForSale);
  enable(byId('crash'), isForSale && mayCrash);
  enable(byId('release'), status === 'RESERVED');
}

const chosenSeat = () => seats.find(({ id }) => id === chosen);
const showStatus = (text) => (byId('choice').textContent = text);
