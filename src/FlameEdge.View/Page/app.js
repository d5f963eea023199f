// The page of `flame-edge view`. The URL selects the view that is shown.

import { AgentsView } from "./agents/view.js";
import { read } from "./base/address.js";
import { Connection } from "./base/connection.js";
import { Stream } from "./base/stream.js";
import { Fleet } from "./devices/fleet.js";
import { News } from "./devices/news.js";
import { DeviceView } from "./device/view.js";
import { DevicesView } from "./devices/view.js";
import { FieldsView } from "./fields/view.js";
import { JobsView } from "./jobs/list.js";
import { Together } from "./jobs/together.js";
import { JobView } from "./jobs/view.js";
import { JournalView } from "./journal/view.js";
import { OverviewView } from "./overview/view.js";
import { Person } from "./people/person.js";
import { Problems } from "./problems/problems.js";

// Texts such as "23 h left" depend on the time.
const renewEvery = 20_000;

const part = id => document.getElementById(id);
const fleet = new Fleet();
const news = new News(part("news"));
const person = new Person(part("person"));
const problems = new Problems(part("problems"));
const connection = new Connection(part("connection"), part("trouble"), part("certificates"));

// Each view has `element`, `open(parts)` for the URL's parameters, `close()`, and `changed()` for changed devices.
// The page shows the first view whose name is in the URL, such as `device` for #device=line-1/presses/press-1.
// The default is the overview.
const views = {
  overview: new OverviewView(fleet),
  devices: new DevicesView(fleet),
  device: new DeviceView(fleet),
  journal: new JournalView(fleet),
  fields: new FieldsView(fleet),
  agents: new AgentsView(fleet),
  jobs: new JobsView(),
  job: new JobView(fleet),
};
const together = new Together(() => fleet.rows);

// Links to the table may have only one of its parameters.
const ofTable = ["open", "show", "find"];
let current = null;

function follow() {
  const parts = read();
  const name = Object.keys(views).find(view => parts.has(view)) ?? (ofTable.some(key => parts.has(key)) ? "devices" : "overview");
  if (current !== views[name]) {
    current?.close();
    current = views[name];
    for (const view of Object.values(views)) {
      view.element.hidden = view !== current;
    }

    for (const link of document.querySelectorAll("nav a")) {
      link.setAttribute("aria-current", link.dataset.views.split(" ").includes(name) ? "page" : "false");
    }
  }

  current.open(parts);
  if (current === views.devices || current === views.overview) {
    current.element.append(together.element);
    together.open();
  } else {
    together.close();
  }
}

function noteHeard(isHeard) {
  if (fleet.isHeard !== isHeard) {
    fleet.isHeard = isHeard;
    current.changed();
  }
}

function showTitle(alarms) {
  const title = alarms > 0 ? `(${alarms}) FlameEdge` : "FlameEdge";
  if (document.title !== title) {
    document.title = title;
  }
}

addEventListener("hashchange", follow);
follow();
setInterval(() => {
  fleet.renew();
  current.changed();
}, renewEvery);

new Stream("api/devices", {
  open: () => {
    fleet.restart();
    problems.clear();
  },
  devices: rows => {
    const wasEmpty = fleet.size === 0;
    news.add(fleet.take(rows));
    showTitle(fleet.counts().alarm);
    if (wasEmpty) {
      follow();
    } else {
      current.changed();
    }
  },
  classes: lists => {
    fleet.takeClasses(lists);
    current.changed();
  },
  problems: note => problems.show(note),
  status: status => {
    person.show(status);
    connection.status(status);
    noteHeard(status.connected);
  },
  lost: reason => {
    connection.lost(reason);
    noteHeard(false);
    if (reason === "refused") {
      person.askToLogIn();
    }
  },
});
