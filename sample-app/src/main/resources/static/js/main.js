import * as booking from './booking.js';
import * as conversation from './conversation.js';
import * as evening from './evening.js';
import * as instances from './instances.js';
import * as links from './links.js';
import * as locks from './locks.js';
import * as meters from './meters.js';
import * as news from './news.js';
import * as operations from './operations.js';
import * as printer from './printer.js';
import * as purchase from './purchase.js';
import * as rush from './rush.js';
import * as tabs from './tabs.js';
import { byId } from './dom.js';

const POLL_MILLIS = 1000;
const BUSY_POLL_MILLIS = 250;

/** The demonstrations that are polled only while their tab is open. */
const DEMOS = { queue: printer, order: conversation, state: booking, links };

let lastResponse = Date.now();
let timer;
let drawing = false;
let redrawRequested = false;

[tabs, rush, evening, locks, ...Object.values(DEMOS)].forEach((part) => part.start(redraw));
document.addEventListener('visibilitychange', redraw);
redraw();

/** Redraws now, and keeps polling while the page is visible. */
function redraw() {
  clearTimeout(timer);
  if (drawing) {
    redrawRequested = true;
  } else if (!document.hidden) {
    draw();
  }
}

async function draw() {
  drawing = true;
  redrawRequested = false;
  let pause = POLL_MILLIS;
  try {
    const { all, self } = await instances.refresh();
    const rushing = await rush.refresh(self.ready);
    await evening.refresh(locks.draw(all, self.ready));
    operations.draw(self);
    await purchase.refresh();
    await news.refresh(self);
    await meters.refresh();
    const demoRunning = await DEMOS[tabs.current()]?.refresh(self, all);
    pause = rushing || demoRunning ? BUSY_POLL_MILLIS : POLL_MILLIS;
    connected();
  } catch (problem) {
    disconnected(problem);
  }
  drawing = false;
  if (!document.hidden) {
    timer = setTimeout(draw, redrawRequested ? 0 : pause);
  }
}

function connected() {
  lastResponse = Date.now();
  byId('banner').hidden = true;
  document.body.dataset.live = 'yes';
}

function disconnected(problem) {
  console.warn(problem);
  const age = Math.round((Date.now() - lastResponse) / 1000);
  byId('banner').textContent = `The box office does not respond. The data is ${age} s old. Retrying.`;
  byId('banner').hidden = false;
  document.body.dataset.live = 'no';
}
