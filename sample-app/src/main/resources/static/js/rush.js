import * as api from './api.js';
import { byId, element, enable, fact, onPress } from './dom.js';
import { count, millis, plural } from './format.js';
import { layOut, mark, pack } from './house.js';

/** Larger shows are drawn compactly, so that both results fit on one screen. */
const MAX_SEATS_IN_ROWS = 144;

let pending = false;

const tickets = [...document.querySelectorAll('.ticket')].map((node) => ({
  kind: node.dataset.kind,
  button: node.querySelector('button'),
  problem: node.querySelector('.problem'),
  body: node.querySelector('.body'),
  drawn: '',
}));

export function start(redraw) {
  byId('size').addEventListener('submit', (event) => event.preventDefault());
  for (const ticket of tickets) {
    onPress(ticket.button, () => run(ticket, redraw));
  }
}

/** Draws the running rush and the latest result of each kind. Resolves to whether a rush is running. */
export async function refresh(ready) {
  byId('rush-hint').textContent = ready ? '' : 'The instances are still connecting. Locks will be available in a moment.';
  const { running, results } = await api.rushes();
  for (const ticket of tickets) {
    enable(ticket.button, ready && !pending && !running);
    const result = results.find(({ kind }) => kind === ticket.kind);
    if (running?.kind === ticket.kind) {
      draw(ticket, await api.show(running.show), null);
    } else if (result && ticket.drawn !== `${result.show}`) {
      draw(ticket, await api.show(result.show), result);
      ticket.drawn = `${result.show}`;
    } else if (!result && ticket.drawn !== 'empty') {
      draw(ticket, null, null);
      ticket.drawn = 'empty';
    }
  }
  return pending || Boolean(running);
}

async function run(ticket, redraw) {
  if (!byId('size').reportValidity()) {
    return;
  }
  for (const { button, problem } of tickets) {
    enable(button, false);
    problem.textContent = '';
  }
  pending = true;
  ticket.drawn = '';
  const response = api.rush(ticket.kind === 'WITH_LOCK', byId('buyers').value, byId('seats').value);
  redraw();
  const news = byId('rush-news');
  try {
    const result = await response;
    pending = false;
    news.textContent = `${plural(result.seatsSoldTwice, 'seat')} sold twice, ${plural(result.tickets, 'ticket')} sold.`;
  } catch (problem) {
    pending = false;
    ticket.problem.textContent = problem instanceof api.Refused ? problem.message : 'The box office did not respond.';
  }
  redraw();
}

function draw(ticket, show, result) {
  const house = element('div', { class: 'house', role: 'img' });
  const seats = show?.seats ?? emptyHouse();
  const fill = seats.length > MAX_SEATS_IN_ROWS ? pack : layOut;
  fill(house, seats, (seat) => mark(element('i', { class: 'seat' }, seat.sales > 1 ? `${seat.sales}` : ''), seat));
  house.setAttribute('aria-label', summary(seats));
  ticket.body.replaceChildren(verdict(show, result), house, ...(result ? [facts(result)] : []));
}

function verdict(show, result) {
  const [number, title, detail] = verdictTexts(show, result);
  return element(
    'div',
    { class: 'verdict' },
    element('div', { class: `number ${number === '?' ? 'none' : ''}` }, number),
    element('p', {}, element('strong', {}, title), element('span', {}, detail)),
  );
}

function verdictTexts(show, result) {
  if (!show) {
    return ['?', 'seats sold twice', 'No rush yet. Press the button to start one.'];
  }
  const twice = show.seats.filter(({ sales }) => sales > 1).length;
  const sold = show.seats.filter(({ sales }) => sales > 0).length;
  const tickets = show.seats.reduce((sum, { sales }) => sum + sales, 0);
  const title = `${twice === 1 ? 'seat' : 'seats'} sold twice`;
  if (!result) {
    return [count(twice), title, `Running: ${plural(tickets, 'ticket')} sold so far.`];
  }
  return [count(twice), title, `${plural(tickets, 'ticket')} for ${plural(sold, 'seat')}: ${surplus(tickets - sold)}.`];
}

const surplus = (tooMany) => (tooMany === 0 ? 'none oversold' : `${count(tooMany)} oversold`);

function facts(result) {
  return element(
    'dl',
    { class: 'facts' },
    fact('seats sold', `${count(result.seatsSold)} of ${count(result.seats)}`),
    fact('buyers served', `${count(result.buyersServed)} of ${count(result.buyers)}`),
    fact('requests', count(result.requests)),
    fact('duration', millis(result.durationMillis)),
    fact('median response', millis(result.p50Millis)),
    fact('99th percentile', millis(result.p99Millis)),
    ...Object.entries(result.soldBy).map(([instance, sold]) => fact(`sold by ${instance}`, count(sold))),
    ...(result.failures ? [fact('failed requests', count(result.failures), 'failed')] : []),
  );
}

const emptyHouse = () =>
  Array.from({ length: 72 }, (_, i) => ({
    row: 'ABCDEF'[Math.floor(i / 12)],
    number: (i % 12) + 1,
    status: 'FREE',
    sales: 0,
  }));

function summary(seats) {
  const of = (status) => seats.filter((seat) => seat.status === status).length;
  return `${plural(seats.length, 'seat')}: ${of('SOLD_TWICE')} sold more than once, ${of('SOLD')} sold once, ${of('FREE')} free`;
}
