// An act in three steps: ask for its plan, show that, and send its seal back when the operator confirms (Acts.java).
import {byId, hint, html} from './dom.js';
import {isLoggedIn, logIn, post} from './login.js';

const dialog = byId('act');
const confirmation = byId('act-confirm');
// What the button would send.
let pending;
// Of the latest request; the answer to an earlier one must not replace a plan that is being read.
let turn = 0;

function tell(state, ...content) {
  dialog.dataset.state = state;
  confirmation.hidden = state !== 'plan';
  byId('act-text').replaceChildren(html('div', {}, content));
  if (!dialog.open) {
    dialog.showModal();
  }
  dialog.querySelector('[data-close]').focus();
}

const refusal = failure => html('p', {class: 'refusal'},
  failure.status ? failure.message : 'The node has not answered. Its journal tells whether something was done.');

const list = lines => html('ul', {}, lines.map(line => html('li', {}, line)));

async function plan(path, parameters) {
  const own = ++turn;
  tell('waiting', hint('Looking at the cluster…'));
  try {
    const {command, effects, undo, question, seal} = await post(path, parameters);
    if (own === turn && dialog.open) {
      pending = {path, parameters: {...parameters, seal, yes: question ? 1 : 0}};
      tell('plan',
        html('h3', {}, 'What will happen'), list(effects),
        html('h3', {}, 'How to undo it'), html('p', {}, undo),
        html('h3', {}, 'The same in a shell'), html('p', {}, html('code', {}, command)),
        question && html('div', {class: 'danger'}, html('p', {}, question),
          html('label', {}, html('input', {type: 'checkbox', required: ''}), ' Yes')));
    }
  } catch (failure) {
    if (failure.status === 401) {
      dialog.close();
      await logIn() && await plan(path, parameters);
    } else if (own === turn) {
      tell('refused', refusal(failure));
    }
  }
}

for (const form of document.querySelectorAll('[data-act]')) {
  form.addEventListener('submit', async event => {
    event.preventDefault();
    byId('act-title').textContent = form.querySelector('h3').textContent;
    if (isLoggedIn() || await logIn()) {
      await plan(`/quorate/acts/${form.dataset.act}`, Object.fromEntries(new FormData(form)));
    }
  });
}

dialog.querySelector('form').addEventListener('submit', async event => {
  event.preventDefault();
  tell('waiting', hint('Under way. It goes on if you close this.'));
  try {
    tell('done', html('h3', {}, 'Done'), list((await post(pending.path, pending.parameters)).lines));
  } catch (failure) {
    tell('refused', refusal(failure));
  }
});
