// Renders the section "High availability". Its buttons only request a preview: the node decides whether an action is possible.
import {hint, html, mark, scroller, table} from './dom.js';
import {ago, clock} from './words.js';

const MOST_OUTAGES = 3;
const MOST_NAMES_OF_AN_OUTAGE = 4;
const MOST_LINES_WITHOUT_SCROLLING = 6;

const DISARM_MODES = {
  name: 'resource-mode',
  legend: 'What may happen to the services meanwhile?',
  options: [['freeze', 'Freeze: they stay as they are'], ['ignore', 'Ignore: you manage them without HA']],
};

const marked = ({level, text}) => html('span', {class: 'marked'}, mark(level), html('span', {}, text));

// A button and its opposite share a key, so that the focus stays when "Stop" becomes "Start".
const button = (key, label, title, act, parameters = {}, choice) =>
  html('button', {type: 'button', 'data-key': key, 'aria-label': title, 'data-request': JSON.stringify({act, parameters, choice})}, label);

const isDown = ({outlook, state}) => Boolean(outlook) || state.level === 'failure' || state.level === 'warning';

// Lists the services that are down in their summary tile, the failed ones first. Those with the same fate share a line.
export function outages({ha: panel, healthOnly}) {
  const down = panel?.services.filter(isDown).sort((one, other) => (other.state.level === 'failure') - (one.state.level === 'failure')) ?? [];
  const groups = [...Map.groupBy(down, ({state, outlook}) => state.text + outlook).values()];
  const rest = groups.slice(MOST_OUTAGES).flat().length;
  return [
    groups.slice(0, MOST_OUTAGES).map(group => html('li', {}, mark(group[0].state.level),
      html('span', {}, html('b', {}, group.slice(0, MOST_NAMES_OF_AN_OUTAGE).map(({id}) => id).join(', ')),
        group.length > MOST_NAMES_OF_AN_OUTAGE && ` and ${group.length - MOST_NAMES_OF_AN_OUTAGE} more`, ` (${group[0].state.text})`),
      html('span', {}, group[0].outlook))),
    rest > 0 && html('li', {}, html('small', {}, `The list below has ${rest} more.`)),
    healthOnly && down.length > 0 && html('li', {}, html('small', {}, 'Target nodes and causes need a login.')),
  ];
}

const confirmOff = ({name}) => button(`off ${name}`, `Confirm ${name} off`, `Confirm that ${name} is off`, 'ha-confirm-off', {node: name});

export function ha({ha: panel, failover, nowMs}) {
  if (!panel) {
    return hint('Unknown: no node could read the HA state.');
  }
  return [
    html('div', {class: 'ha-head'},
      html('ul', {class: 'ha-summary'}, [...panel.summary, failover?.summary].map(line => line && html('li', {}, marked(line)))),
      panel.nodes.filter(node => node.needsProof).map(confirmOff),
      panel.disarmed ? button('arming', 'Arm HA', 'Arm HA', 'ha-arm') : button('arming', 'Disarm HA', 'Disarm HA', 'ha-disarm', {}, DISARM_MODES)),
    html('div', {},
      html('ol', {class: 'services'}, panel.services.toSorted((one, other) => isDown(other) - isDown(one))
        .map(service => serviceRow(service, targets(service, panel, failover), panel, nowMs))),
      panel.unlisted > 0 && hint(`${panel.unlisted} more services are not listed. `, html('code', {}, 'quorate ha-manager status'), ' shows all.')),
    html('p', {class: 'hint read-only'}, 'This page has no login and is read-only. To change HA, use ', html('code', {}, 'quorate ha-manager'), '.'),
  ];
}

export const failover = view => view.ha &&
  html('div', {class: 'nodes'}, view.ha.nodes.map(node => nodeCard(node, view.failover?.losses.find(loss => loss.node === node.name))));

// Returns the nodes to which a service could move, each with what the forecast holds against it.
function targets(service, panel, failover) {
  const doubts = failover?.doubts.filter(({sid}) => sid === service.id) ?? [];
  return panel.nodes.filter(({name}) => name !== service.node).map(({name, state}) =>
    [name, `${name} (${state.text})`, doubts.filter(({node}) => node === name).map(({text}) => text).join('; ')]);
}

const serviceRow = (service, options, {eventsComplete}, nowMs) => html('li', {'data-key': service.id, 'data-service': service.id},
  html('b', {}, service.id),
  html('span', {class: 'state'}, marked(service.state),
    service.requested !== service.state.text && html('small', {}, `requested: ${service.requested}`)),
  html('span', {class: 'place'}, service.node && [html('small', {}, 'on '), service.node]),
  html('div', {class: 'buttons'}, serviceButtons(service, options)),
  html('ul', {class: 'failures'}, [service.outlook, ...service.failures].map(text => text && html('li', {}, text))),
  html('details', {class: 'past'}, html('summary', {'aria-label': `Events of ${service.id}`}, 'Events'),
    !eventsComplete && hint('The events of some nodes could not be read.'),
    service.events.length === 0 ? eventsComplete && hint('No node reports a recent event.') :
      html('ol', {class: 'story'}, service.events.map(event => html('li', {}, mark(event.level),
        html('time', {}, clock(event.atMs, nowMs), html('small', {}, ago(event.atMs, nowMs))),
        html('span', {}, event.text, ' ', html('small', {}, `Logged by ${event.node}.`)))))));

function serviceButtons({id: sid, state, requested, inError, failures}, options) {
  const setState = (label, wanted) => button('state', label, `${label} ${sid}`, 'ha-state', {sid, state: wanted});
  return [
    (inError || failures.length > 0) && button('cleanup', 'Clear error', `Clear error of ${sid}`, 'ha-cleanup', {sid}),
    requested === 'started' && state.level !== 'failure' && button('restart', 'Restart', `Restart ${sid}`, 'ha-restart', {sid}),
    inError ? setState('Disable', 'disabled') : requested === 'started' ? setState('Stop', 'stopped') : setState('Start', 'started'),
    !inError && options.length > 0 && button('move', 'Move', `Move ${sid}`, 'ha-move', {sid}, {name: 'node', legend: 'To which node?', options}),
  ];
}

function nodeCard({name, state, watchdog, services, maintenance}, loss) {
  const [label, verb] = maintenance ? ['End maintenance', 'end'] : ['Maintenance', 'begin'];
  const lines = loss?.lines.length > 0 && html('ul', {}, loss.lines.map(text => html('li', {}, text)));
  return html('article', {class: 'node ha-node', 'data-key': name, 'data-ha-node': name},
    html('div', {class: 'ha-head'}, html('h4', {}, name), marked(state),
      button('maintenance', label, `${label} of ${name}`, 'ha-maintenance', {node: name, verb})),
    html('small', {}, `${services} ${services === 1 ? 'service' : 'services'} · watchdog: ${watchdog}`),
    loss && html('div', {class: 'loss'}, marked({...loss.outcome, text: `If it fails: ${loss.outcome.text}`}),
      loss.lines.length > MOST_LINES_WITHOUT_SCROLLING ? scroller(`Failover of ${name}`, lines) : lines));
}

export function rules({ha: panel}) {
  if (!panel) {
    return panel;
  }
  const rows = panel.rules;
  return rows.length === 0 ? hint('There are no affinity rules.') : table('HA rules', ['Rule', 'Services', 'Placement', 'State'],
    rows.map(rule => [[rule.id, html('small', {}, rule.comment)], rule.services, rule.effect, marked(rule.state)]));
}
