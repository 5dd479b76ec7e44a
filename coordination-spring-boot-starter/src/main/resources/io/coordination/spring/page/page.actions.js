// The buttons, their confirmation, and requests to the endpoint.

/** The label and the consequence of each action that runs on one particular instance. */
const INSTANCE_ACTIONS = {
  release: ['Release by force', 'The next waiter gets the lock. The holder keeps running, and its writes are rejected only where the fencing token is checked.'],
  'step-down': ['Step down', 'The leader stops its work, and another instance is elected.'],
  'give-again': ['Redeliver', 'The listener receives all its dead letters on this instance again.'],
  'undo-again': ['Retry the rollback', 'The rollback runs once more. Do not retry it if the work was undone by hand.'],
  'run-job': ['Run now', 'The job runs once, in addition to its schedules, as soon as no other run is in progress.'],
};

/** These change the database or the store, so it does not matter which instance runs them. */
const DATABASE_ACTIONS = {
  redeliver: ['Redeliver', 'The listener receives this message again, with new attempts.'],
  'redeliver-all': ['Redeliver all', 'The listener receives all its stored dead letters again, with new attempts.'],
  discard: ['Discard', 'This dead letter is deleted, and the listener never handles its message. This cannot be undone.'],
  'discard-all': ['Discard all', 'All stored dead letters of the listener are deleted, including those that the dashboard does not show. This cannot be undone.'],
  retire: ['Retire', 'The backlog of the listener is deleted, and no further messages are kept for it. This cannot be undone.'],
  'pause-job': ['Pause', 'No run begins on any instance until the job is resumed. A run in progress continues.'],
  'resume-job': ['Resume', 'The job runs again from its next tick. The ticks of the pause are not caught up.'],
  'pause-listener': ['Pause', 'No call begins on any instance until the listener is resumed. Its messages wait.'],
  'resume-listener': ['Resume', 'The listener continues with its backlog.'],
  'fire-timer': ['Fire now', 'Its message is published ahead of its time, and the application can no longer cancel it.'],
  'cancel-timer': ['Cancel timer', 'Its message is never published, and a later cancel by the application returns false. This cannot be undone.'],
  'retry-rollback': ['Retry now', 'An instance runs the rollback now. Do not retry it if the work was undone by hand.'],
  resolve: ['Mark as resolved', 'The rollback will not run, so undo the work by hand. The id and the locks of the operation become free. This cannot be undone.'],
};

async function request(query, options = {}) {
  const headers = { Accept: 'application/json', ...options.headers };
  const response = await fetch(location.origin + location.pathname + query, { ...options, headers, cache: 'no-store', signal: AbortSignal.timeout(40000) });
  if (!response.ok) throw new Error(`The server responded with status ${response.status}.`);
  return response.json();
}

/** The header with the CSRF token of Spring Security, from the dashboard or from its cookie. */
function csrf() {
  const cookie = document.cookie.match(/(?:^|; )XSRF-TOKEN=([^;]*)/);
  const [name, value] = byId('csrf').content.split(' ');
  return [value && { [name]: value }, cookie && { 'X-XSRF-TOKEN': cookie[1] }].find(Boolean);
}

async function act(action) {
  byId('confirmation').close();
  try {
    const headers = { 'Content-Type': 'application/json', ...csrf() };
    byId('outcome').textContent = (await request('', { method: 'POST', headers, body: JSON.stringify(action) })).outcome;
  } catch (failure) {
    byId('outcome').textContent = `The action may not have run. ${failure.message}`;
  }
  refresh();
}

/** Returns null if the action is not available. */
function button(action, subject) {
  // Within a frame, another site could trick the user into a click
  if (!action || top !== self) return null;
  const onAnyInstance = DATABASE_ACTIONS[action.action];
  const [label, consequence] = onAnyInstance ?? INSTANCE_ACTIONS[action.action];
  const onclick = () => {
    byId('question').textContent = onAnyInstance ? `${label}?` : `${label} on ${action.node}?`;
    byId('consequence').textContent = `${subject} ${consequence}`;
    Object.assign(byId('yes'), { textContent: label, onclick: () => act(action) });
    byId('confirmation').showModal();
  };
  return element('button', { onclick, 'aria-label': `${label}: ${subject}` }, label);
}

const buttonRow = (...children) => element('span', { class: 'buttons' }, ...children);
const buttons = (actions, subject) => buttonRow(...actions.map((action) => button(action, subject)));
