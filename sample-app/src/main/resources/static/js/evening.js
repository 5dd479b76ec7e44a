import * as api from './api.js';
import { byId, element, enable, onPress } from './dom.js';
import { layOut, mark, name, standing } from './house.js';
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

export function start(soon) {
  byId('buyer').value = `guest ${100 + Math.floor(Math.random() * 900)}`;
  byId('evening').addEventListener('keydown', move);
  for (const [id, action] of Object.entries(ACTIONS)) {
    onPress(byId(id), () => act(action, soon));
  }
  listen();
}

/** Colours a seat as soon as any instance has changed it. The next refresh makes up for a lost frame. */
function listen() {
  const client = new StompJs.Client({ brokerURL: new URL('stomp', location).href.replace(/^http/, 'ws') });
  client.onConnect = () => client.subscribe('/topic/seats', ({ body }) => {
    const { seatId, what } = JSON.parse(body);
    const seat = seats.find(({ id }) => id === seatId);
    if (seat) {
      mark(byId(`seat-${seatId}`), { status: what === 'FREE_AGAIN' ? 'FREE' : what });
    }
  });
  client.activate();
}

/** Draws the seats of this evening; the locked ones are marked. */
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
    node.setAttribute('aria-label', `Seat ${name(seat)}, ${standing(seat)}${locked ? ', locked now' : ''}`);
  }
  await offerCrash();
  enableActions();
}

/** Says which instance the crash button halts, or why the button is disabled. */
async function offerCrash() {
  const { instance, refusal } = await api.crashOffer();
  mayCrash = !refusal;
  byId('crash-hint').textContent =
    refusal ?? `The purchase goes to ${instance}, whose process then halts. Another instance pays you back and frees the seat.`;
}

function button(seat) {
  const node = element('button', { class: 'seat', type: 'button', id: `seat-${seat.id}` }, `${seat.number}`);
  node.tabIndex = seat === seats[0] ? 0 : -1;
  node.ariaPressed = 'false';
  node.addEventListener('click', () => choose(seat.id));
  node.addEventListener('focus', () => onlyTabStop(node));
  return node;
}

function choose(id) {
  chosen = id;
  for (const seat of seats) {
    byId(`seat-${seat.id}`).ariaPressed = `${seat.id === id}`;
  }
  const seat = chosenSeat();
  say(`Seat ${name(seat)} is ${standing(seat)}.`);
  enableActions();
}

async function act({ send, done }, soon) {
  if (!byId('buyer').reportValidity()) {
    return;
  }
  const seat = chosenSeat();
  say(`Seat ${name(seat)}: one moment, whoever has its lock goes first.`);
  try {
    await send(seat, byId('buyer').value);
    say(`Seat ${name(seat)} ${done}.`);
  } catch (problem) {
    say(problem instanceof api.Refused ? problem.message : 'The box office did not answer. Try again.');
  }
  soon();
}

function move(event) {
  const at = seats.findIndex(({ id }) => event.target.id === `seat-${id}`);
  const to = seats[at + MOVES[event.key]];
  if (at >= 0 && to) {
    event.preventDefault();
    byId(`seat-${to.id}`).focus();
  }
}

function onlyTabStop(node) {
  for (const seat of seats) {
    byId(`seat-${seat.id}`).tabIndex = -1;
  }
  node.tabIndex = 0;
}

function enableActions() {
  const status = chosenSeat()?.status;
  const isForSale = status === 'FREE' || status === 'RESERVED';
  enable(byId('reserve'), status === 'FREE');
  enable(byId('buy'), isForSale);
  enable(byId('crash'), isForSale && mayCrash);
  enable(byId('release'), status === 'RESERVED');
}

const chosenSeat = () => seats.find(({ id }) => id === chosen);
const say = (text) => (byId('choice').textContent = text);
