// SPDX-License-Identifier: GPL-3.0-or-later

// The player of an exported lesson or run. It shows recorded frames and texts, and compares an answer with the right
// one. It simulates and lays out nothing. A string called Html was escaped by the exporter.

"use strict";

/**
 * @typedef {string} Html
 *
 * @typedef {{name: string, top: number, height: number, isInFocus: boolean}} Pane A band of the frames.
 *
 * @typedef {object} Track The frames in one layout; svg-recorder.h describes their format.
 * @property {number} width
 * @property {Pane[]} panes one of which is shown
 * @property {string} frames
 * @property {number[][]} nodes x, y and radius in the last frame
 *
 * @typedef {object} Run An animation, or a still if its length is 1.
 * @property {Track[]} tracks wide and narrow
 * @property {number} length in frames
 * @property {[number, string][]} headlines each with its first frame
 * @property {string} description of the last frame
 * @property {?string} notice why there is no animation
 * @property {Html} [textDuring] the step's text, with the colors that its nodes have then
 * @property {Html} [textAfter]
 * @property {Run} [before] what is shown until the learner has acted
 *
 * @typedef {{value: number, label: string}} Choice
 *
 * @typedef {object} Question
 * @property {Choice[]} choices
 * @property {Choice} right
 * @property {Object<string, Html>} feedback by value
 * @property {number} other the value that stands for any number without feedback of its own
 * @property {boolean} isNode
 * @property {boolean} isNumber
 *
 * @typedef {object} Control
 * @property {string} label
 * @property {?string} heading of the table of outcomes; without one, they are sentences
 * @property {{label: string, outcome: ?string, bar: number}[]} values
 * @property {number} initial -1 if the learner has to choose
 * @property {boolean} continues The table of the step before follows, at the same scale.
 *
 * @typedef {object} Step
 * @property {string} position
 * @property {Run[]} runs one for each value of its control, or one, or none
 * @property {Run} [still] shown while it has no run
 * @property {Question} [question]
 * @property {Control} [control]
 * @property {?Html} [verdict] shown at its end if no answer was given
 * @property {number} [taskNode] the node to tap, from 1. Any other task is only thought about.
 * @property {string} [solution] the faults that solve a challenge
 *
 * @typedef {object} Recording
 * @property {number} rate frames per second
 * @property {string[]} shapes empty for those that the document defines
 * @property {Step[]} steps
 * @property {Object<string, string>} words
 * @property {string[]} [scores] by the number of right answers
 *
 * @typedef {object} Progress of the learner in one step
 * @property {"choosing" | "asking" | "waiting" | "playing" | "done"} phase
 * @property {number} value the index of the run
 * @property {Set<number>} tried the runs that have ended
 * @property {?number} guess
 * @property {?boolean} wasRight on the first try
 *
 * @typedef {number[]} Item shape, x, y, angle, width, height, clip
 */

const SLIDE = matchMedia("(min-width: 1000px) and (min-height: 560px) and (orientation: landscape)");
const REDUCED_MOTION = matchMedia("(prefers-reduced-motion: reduce)");
const MIN_TARGET_RADIUS = 24;

/**
 * @param {string} selector
 * @returns {Element}
 */
function findElement(selector) {
  return /** @type {Element} */ (document.querySelector(selector));
}

/**
 * @template {keyof HTMLElementTagNameMap} Tag
 * @param {Tag} tag
 * @param {Partial<HTMLElementTagNameMap[Tag]>} properties
 * @param {(Node | string)[]} children
 * @returns {HTMLElementTagNameMap[Tag]}
 */
function create(tag, properties, ...children) {
  const element = Object.assign(document.createElement(tag), /^(p|h2|button|t[dh])$/.test(tag) ? { dir: "auto" } : {},
    properties);

  element.append(...children);
  return element;
}

/**
 * @param {string} markup
 * @returns {SVGElement}
 */
function parseSvg(markup) {
  return /** @type {SVGElement} */ (create("div", { innerHTML: `<svg>${markup}</svg>` }).children[0].children[0]);
}

/**
 * An item that a frame repeats is the same object as in the frame before.
 * @param {string} frame
 * @param {Item[]} previous
 * @returns {Item[]}
 */
function decodeFrame(frame, previous) {
  return frame === "" ? previous : frame.split(",").flatMap((entry) => {
    const fields = entry.split(" ").map(Number);

    return fields.length === 2 ? previous.slice(fields[0], fields[0] + fields[1]) : [fields];
  });
}

/**
 * Either decimal separator may be followed by zeros, but not by three: "2,000" has two readings.
 * @param {string} text
 * @returns {?number} null unless it is a whole number
 */
function parseWholeNumber(text) {
  const digits = text.normalize("NFKC").replace(/[\u0660-\u0669\u06f0-\u06f9]/g, (it) => String(it.charCodeAt(0) % 16));
  const match = /^\s*\+?(\d{1,9})([.,\u066b]0{0,2})?\s*$/.exec(digits);

  return match && Number(match[1]);
}

/** Shows frames. It touches only the elements whose items have changed. */
class Picture {
  /** @param {string[]} shapes */
  constructor(shapes) {
    this.shapes = shapes;
    this.svg = parseSvg("<svg role=\"img\"><svg><g/><g/></svg></svg>");
    this.viewport = this.svg.children[0]; // It clips the frames to a pane.
    /** @type {Element[]} */
    this.templates = [];
    /** @type {Map<Item, Element>} */
    this.elements = new Map();
    /** @type {?Track} */
    this.track = null;
    /** @type {string[]} */
    this.frames = [];
    this.decoded = 0; // frames, the last of which has these items:
    /** @type {Item[]} */
    this.items = [];
  }

  /**
   * A group is defined when it is first needed, and referred to. Any other shape is copied.
   * @param {number} shape
   * @returns {Element}
   */
  instantiate(shape) {
    if (!this.templates[shape]) {
      const markup = this.shapes[shape];
      const isGroup = markup.startsWith("<g");

      if (isGroup)
        findElement("#shapes defs").append(parseSvg(markup));
      this.templates[shape] = parseSvg(isGroup || markup === "" ? `<use href="#s${shape}"/>` : markup);
    }
    return /** @type {Element} */ (this.templates[shape].cloneNode());
  }

  /**
   * @param {Item} item
   * @param {Element} [spare] an element with the same shape and clip
   * @returns {Element}
   */
  place([shape, x, y, angle = 0, width = 0, height = 0, clip = 0], spare) {
    const outer = spare || this.instantiate(clip || shape);
    const inner = clip ? outer.firstElementChild || outer.appendChild(this.instantiate(shape)) : outer;

    inner.setAttribute("transform", `translate(${x / 10} ${y / 10}) rotate(${angle / 10})`);
    if (width > 0) {
      inner.setAttribute("width", String(width / 10));
      inner.setAttribute("height", String(height / 10));
    }
    return outer;
  }

  /**
   * @param {Track} track
   * @param {number} frame
   */
  show(track, frame) {
    if (track !== this.track || frame + 1 < this.decoded) {
      this.track = track;
      this.frames = track.frames.split(";");
      this.decoded = 0;
    }
    while (this.decoded <= frame)
      this.items = decodeFrame(this.frames[this.decoded++], this.items);
    this.setItems(this.items);
  }

  /**
   * @param {number} width
   * @param {Pane} pane
   */
  setPane(width, { top, height }) {
    this.svg.setAttribute("viewBox", `0 0 ${width} ${height}`);
    this.viewport.setAttribute("viewBox", `0 ${top} ${width} ${height}`);
  }

  /** @param {Item[]} items */
  setItems(items) {
    const layer = this.viewport.children[0];
    const wanted = new Set(items);
    const getKind = (/** @type {Item} */ item) => `${item[0]} ${item[6]}`;
    /** @type {Object<string, Element[]>} */
    const spares = {};

    for (const [item, element] of this.elements)
      if (!wanted.has(item)) {
        (spares[getKind(item)] = spares[getKind(item)] || []).push(element);
        this.elements.delete(item);
      }
    const elements = items.map((item) => {
      const element = this.elements.get(item) || this.place(item, (spares[getKind(item)] || []).shift());

      this.elements.set(item, element);
      return element;
    });
    Object.values(spares).flat().forEach((element) => element.remove());
    let next = layer.firstElementChild;
    for (const element of elements)
      if (element === next)
        next = element.nextElementSibling;
      else
        layer.insertBefore(element, next);
  }

  /**
   * Lets some nodes be tapped. A single one is also marked.
   * @param {number[]} nodes
   * @param {(node: number) => void} onTap
   */
  setTargets(nodes, onTap) {
    const places = this.track ? this.track.nodes : [];

    this.viewport.children[1].replaceChildren(...nodes.filter((node) => node <= places.length).map((node) => {
      const [x, y, radius] = places[node - 1];
      const target = parseSvg(`<circle class="target" data-node="${node}" cx="${x}" cy="${y}"/>`);

      target.setAttribute("r", String(Math.max(radius * 1.3, MIN_TARGET_RADIUS)));
      target.classList.toggle("wanted", nodes.length === 1);
      target.onclick = () => onTap(node);
      return target;
    }));
  }
}

class Player {
  /** @param {Recording} recording */
  constructor(recording) {
    this.recording = recording;
    this.words = recording.words;
    this.picture = new Picture(recording.shapes);
    this.index = 0;
    this.frame = 0;
    this.request = 0; // of the next frame; 0 while nothing plays
    this.isPresented = false;
    this.history = this.createHistory();
    this.storageKey = `elector-${findElement("#recording").getAttribute("data-checksum")}`;
    this.onward = /** @type {?HTMLAnchorElement} */ (document.querySelector("#onward"));
    this.chosenPane = ""; // the name of the one that the learner has switched to

    this.position = create("p", { className: "position" });
    this.bars = recording.steps.map(() => create("span", {}));
    this.title = create("h2", { tabIndex: -1 });
    this.slider = create("input", { id: "slider", type: "range", oninput: () => this.seek(this.slider.valueAsNumber) });
    this.switch = create("button", { id: "switch", onclick: () => this.switchPane() });
    this.number = create("input", { id: "number", inputMode: "decimal", autocomplete: "off" });
    this.complaint = create("p", { className: "problem" });
    this.headline = create("figcaption", { dir: "auto" });
    this.text = create("p", { className: "text" });
    this.input = create("div", { className: "result input" });
    this.result = create("div", { className: "result" });
    this.extras = create("div", { className: "result" });
    this.panel = create("div", { className: "panel" }, this.text, this.input, this.result, this.extras);
    this.back = create("button", { id: "back", onclick: () => this.open(this.index - 1) }, this.words.back);
    this.action = create("button", { id: "action", onclick: () => this.act() });
    this.next = create("button", { id: "next", onclick: () => this.goOn() });
  }

  start() {
    const figure = create("figure", {}, this.headline, this.picture.svg);
    const home = /** @type {?HTMLAnchorElement} */ (document.querySelector("h1 a"));

    for (const region of [this.position, this.title, this.text, this.result, this.complaint])
      region.setAttribute("aria-live", "polite");
    this.slider.setAttribute("aria-label", this.words.slider);
    if (home) {
      home.replaceWith(...Array.from(home.childNodes));
      home.setAttribute("aria-label", home.title);
      findElement("header").prepend(Object.assign(home, { className: "home", textContent: "‹" }));
    }
    findElement("header").append(
      this.position, create("div", { className: "progress" }, ...this.bars.map((bar) => create("div", {}, bar))));
    findElement("main").prepend(create("div", { id: "player" }, this.title, this.switch, figure, this.panel));
    document.body.append(create("nav", {}, this.back, this.action, this.next));
    document.body.classList.add("plays");
    SLIDE.addEventListener("change", () => this.render());
    addEventListener("hashchange", () => this.openAddress());
    addEventListener("keydown", (event) => this.handleKey(event));
    this.restore();
    this.openAddress();
  }

  // --- Storage ---

  /** @returns {Progress[]} */
  createHistory() {
    return this.recording.steps.map((step) => ({
      phase: "choosing", value: step.control ? step.control.initial : 0, tried: new Set(), guess: null, wasRight: null,
    }));
  }

  /** The key is the page's checksum, so what is stored under it fits these steps. */
  restore() {
    try {
      const { index, history } = JSON.parse(localStorage.getItem(this.storageKey) || "",
        (key, value) => key === "tried" ? new Set(value) : value);

      if (history.length === this.history.length)
        Object.assign(this, { index, history });
    } catch (error) {
      // Nothing is stored, or there is no storage.
    }
  }

  /** The summary is for the index. */
  save() {
    const { index, history } = this;
    const summary = history[history.length - 1].phase === "done" ? `✓ ${this.score || this.words.finished}`
      : index > 0 ? this.step.position : "";

    try {
      localStorage.setItem(this.storageKey,
        JSON.stringify({ index, history, summary }, (_, value) => value instanceof Set ? [...value] : value));
    } catch (error) {
      // The page works without storage.
    }
  }

  startOver() {
    this.history = this.createHistory();
    this.open(0);
  }

  // --- The state ---

  get step() {
    return this.recording.steps[this.index];
  }

  get progress() {
    return this.history[this.index];
  }

  /** @returns {Run | undefined} */
  get run() {
    return this.step.runs[this.progress.value];
  }

  get waits() {
    return this.progress.phase === "asking" || this.progress.phase === "waiting";
  }

  get shown() {
    return /** @type {Run} */ (!this.run ? this.step.still : this.waits ? this.run.before : this.run);
  }

  get track() {
    return this.shown.tracks[SLIDE.matches ? 0 : 1];
  }

  /** @returns {Pane[]} first the one in focus, unless a node is to be tapped */
  get panes() {
    const needsNodes = this.progress.phase === "waiting" && this.step.taskNode;

    return [...this.track.panes].sort((a, b) => needsNodes ? 0 : Number(b.isInFocus) - Number(a.isInFocus));
  }

  get pane() {
    return this.panes.find(({ name }) => name === this.chosenPane) || this.panes[0];
  }

  get nextPane() {
    return this.panes[(this.panes.indexOf(this.pane) + 1) % this.panes.length];
  }

  /** @returns {string | undefined} A presenter who has answered nothing has none. */
  get score() {
    const isWanted = !this.isPresented || this.history.some(({ guess }) => guess !== null);

    return (isWanted && this.recording.scores || [])[this.history.filter(({ wasRight }) => wasRight).length];
  }

  get hasTypedAnswer() {
    return this.progress.phase === "asking" && this.number.value.trim() !== "";
  }

  get isLast() {
    return this.index === this.history.length - 1;
  }

  /** @returns {number} the first run that has not ended, or -1 */
  get untried() {
    return this.step.runs.findIndex((_, value) => !this.progress.tried.has(value));
  }

  /**
   * @param {string} selector
   * @returns {Element[]} copies of these parts of the step in the document
   */
  copy(selector) {
    return Array.from(findElement(`#step-${this.index + 1}`).querySelectorAll(selector),
      (element) => /** @type {Element} */ (element.cloneNode(true)));
  }

  // --- Moves ---

  openAddress() {
    const match = /^#step-(\d+)$/.exec(location.hash);

    this.open(match ? Number(match[1]) - 1 : this.index);
  }

  /**
   * A step that was answered or tried keeps its result. The pane stays as chosen only in a run, which has no focus.
   * @param {number} index
   */
  open(index) {
    this.index = Math.max(0, Math.min(index, this.history.length - 1));
    this.title.textContent = this.copy("h2").map((title) => title.textContent).join("");
    this.position.textContent = this.step.position;
    this.bars.forEach((bar, i) => bar.style.setProperty("transform", `scaleX(${Number(i <= this.index)})`));
    this.slider.remove();
    if (this.step.runs.some(({ length }) => length > 1))
      this.bars[this.index].after(this.slider);
    if (this.track.panes.some(({ isInFocus }) => isInFocus))
      this.chosenPane = "";
    if (this.progress.guess !== null || (this.step.control && this.progress.phase === "done"))
      this.finish();
    else
      this.begin(this.progress.value);
    scrollTo(0, 0);
    this.panel.scrollTo({ top: 0, behavior: "auto" });
    try {
      history.replaceState(null, "", `#step-${this.index + 1}`);
    } catch (error) {
      // A sandboxed frame has no address of its own.
    }
  }

  /** A learner who has answered first gets the feedback, at once. */
  goOn() {
    if (this.hasTypedAnswer)
      this.submit();
    else if (this.progress.guess !== null && this.untried >= 0)
      this.finish();
    else if (!this.isLast)
      this.open(this.index + 1);
    else if (this.onward)
      location.assign(this.onward.href);
  }

  /**
   * @param {Progress["phase"]} phase
   * @param {number} frame
   */
  setPhase(phase, frame = 0) {
    cancelAnimationFrame(this.request);
    this.request = 0;
    this.progress.phase = phase;
    this.frame = frame;
  }

  /** @param {number} value */
  begin(value) {
    this.progress.value = value;
    this.progress.guess = null;
    this.number.value = this.complaint.textContent = "";
    if (this.run && !this.run.before)
      return this.proceed();
    this.setPhase(!this.run ? this.step.control ? "choosing" : "done" : this.step.question ? "asking" : "waiting");
    this.render();
  }

  /** @param {number} guess */
  answer(guess) {
    this.progress.guess = guess;
    this.grade();
    if (this.copy(".task").length === 0)
      return this.proceed();
    this.setPhase("waiting");
    this.chosenPane = "";
    this.render();
    this.reveal(this.input);
  }

  submit() {
    const guess = parseWholeNumber(this.number.value);

    if (guess !== null)
      return this.answer(guess);
    this.complaint.textContent = this.words.wholeNumber;
    this.reveal(this.input);
  }

  grade() {
    if (this.step.question && this.progress.wasRight === null)
      this.progress.wasRight = this.progress.guess === this.step.question.right.value;
  }

  /** With reduced motion, a run plays only when Replay asks for it. */
  proceed() {
    if (REDUCED_MOTION.matches || !this.run || this.run.length === 1)
      this.finish();
    else
      this.play(0);
  }

  /** @param {number} first frame */
  play(first) {
    let elapsed = 0;
    let previous = performance.now();
    const tick = (/** @type {number} */ now) => {
      elapsed += Math.max(0, Math.min(now - previous, 250)); // A hidden tab gets no frames, and misses nothing.
      previous = now;
      const frame = first + Math.floor(elapsed * this.recording.rate / 1000);

      if (frame >= this.shown.length - 1)
        return this.finish();
      this.request = requestAnimationFrame(tick);
      if (frame !== this.frame)
        this.showFrame(frame);
    };

    this.setPhase("playing", first);
    this.request = requestAnimationFrame(tick);
    this.render();
  }

  /** @param {number} frame at which the run pauses */
  seek(frame) {
    if (frame >= this.shown.length - 1)
      return this.finish();
    this.setPhase("playing", frame);
    this.render();
  }

  switchPane() {
    this.chosenPane = this.nextPane.name;
    this.renderPane();
  }

  finish() {
    const isNews = !this.progress.tried.has(this.progress.value);

    this.setPhase("done", this.run ? this.run.length - 1 : 0);
    this.progress.tried.add(this.progress.value);
    this.grade();
    this.render();
    if (isNews && (!this.step.control || this.progress.value !== this.step.control.initial) && this.run
        && (this.run.before || this.step.control))
      this.reveal(this.result);
  }

  /** The middle button */
  act() {
    if (this.progress.phase === "choosing") {
      this.begin(0);
    } else if (this.waits) {
      this.proceed();
    } else if (this.request !== 0) {
      this.setPhase("playing", this.frame);
      this.render();
    } else if (this.shown.length > 1) {
      this.play(this.progress.phase === "playing" ? this.frame : 0);
    }
  }

  /** A clicker's forward key shows all that a step has, and then goes on. */
  advance() {
    const control = this.step.control;

    this.isPresented = true;
    if (this.hasTypedAnswer)
      this.submit();
    else if (this.request !== 0)
      this.finish();
    else if (this.progress.phase !== "done")
      this.act();
    else if (this.untried >= 0)
      this.begin(this.untried);
    else if (control && control.initial === control.values.length - 1 && this.progress.value !== control.initial)
      this.begin(control.initial); // A step that begins on its last value returns to it.
    else
      this.goOn();
  }

  /** Its other key takes an answer back, or else goes to the end of the step before. */
  retreat() {
    if (this.run && this.run.before && !this.waits) {
      this.progress.tried.delete(this.progress.value);
      this.begin(this.progress.value);
    } else if (this.index > 0) {
      this.open(this.index - 1);
      if (this.run && (!this.waits || this.untried < 0))
        this.finish();
    }
  }

  /** @param {KeyboardEvent} event */
  handleKey(event) {
    const blank = () => document.body.classList.toggle("blank");
    /** @type {Object<string, () => unknown>} */
    const actions = {
      PageDown: this.advance, ArrowRight: this.advance, PageUp: this.retreat, ArrowLeft: this.retreat,
      " ": this.act, b: blank, ".": blank,
    };

    if (!actions[event.key] || event.altKey || event.ctrlKey || event.metaKey || event.shiftKey
        || (event.target instanceof HTMLInputElement && !event.key.startsWith("Page"))
        || (event.target instanceof HTMLButtonElement && event.key === " "))
      return;
    event.preventDefault();
    (document.body.classList.contains("blank") ? blank : actions[event.key]).call(this);
  }

  // --- The view ---

  /**
   * Scrolls the panel alone: scrollIntoView() would also scroll the host of a frame.
   * @param {Element} part
   */
  reveal(part) {
    const [box, panel] = [part, this.panel].map((element) => element.getBoundingClientRect());
    const top = Math.min(box.bottom - panel.bottom + 6, box.top - panel.top);

    if (top > 0)
      this.panel.scrollBy({ top, behavior: REDUCED_MOTION.matches ? "auto" : "smooth" });
  }

  /** @param {number} frame */
  showFrame(frame) {
    const shown = this.shown;
    const [, headline] = shown.headlines.filter(([first]) => first <= frame).pop() || [0, ""];

    this.frame = frame;
    this.picture.show(this.track, frame);
    if (this.headline.textContent !== headline)
      this.headline.textContent = headline;
    this.bars[this.index].style.transform = `scaleX(${this.waits ? 0 : (frame + 1) / shown.length})`;
    Object.assign(this.slider, { max: shown.length - 1, value: frame, disabled: shown.length === 1 });
  }

  /** @returns {HTMLElement} */
  createNumberForm() {
    const button = create("button", { id: "submit", onclick: () => this.submit() }, this.words.submit);

    this.number.setAttribute("aria-label", this.copy(".question")[0].textContent || "");
    this.number.onkeydown = (event) => {
      if (event.key !== "Enter")
        return;
      event.preventDefault();
      this.submit();
    };
    return create("div", {}, create("div", { className: "buttons" }, this.number, button), this.complaint);
  }

  /**
   * The guess and the right answer join the choices if they are none, as with a number.
   * @param {Question} question
   * @param {boolean} isJudged
   * @returns {HTMLElement}
   */
  createAnswers(question, isJudged) {
    const { guess, phase } = this.progress;
    const choices = [...question.choices, ...guess === null ? [] : [{ value: guess, label: String(guess) }],
      ...isJudged ? [question.right] : []];

    if (question.isNumber && phase === "asking")
      return this.createNumberForm();
    return create("div", { className: "buttons answers" }, ...choices
      .filter((choice) => choices.find((other) => other.value === choice.value) === choice)
      .map(({ value, label }) => {
        const mark = !isJudged ? "" : value === question.right.value ? "right" : value === guess ? "wrong" : "";
        const button = create("button", { id: `answer-${value}`, disabled: phase !== "asking" }, label);

        button.onclick = () => this.answer(value);
        button.className = mark || (value === guess ? "primary" : "");
        if (mark)
          button.setAttribute("aria-label", this.words[mark].split("%s").join(label));
        return button;
      }));
  }

  /**
   * @param {Control} control
   * @returns {HTMLElement[]}
   */
  createControl(control) {
    return [create("p", { className: "question" }, control.label),
      create("div", { className: "buttons values" }, ...control.values.map(({ label }, value) => {
        const button = create("button", { id: `value-${value}`, onclick: () => this.begin(value) }, label);

        button.setAttribute("aria-pressed", String(value === this.progress.value));
        return button;
      }))];
  }

  /**
   * @param {Control} control
   * @returns {HTMLElement[]}
   */
  createOutcomes(control) {
    const tried = control.values.filter((value, i) => value.outcome !== null && this.progress.tried.has(i));
    const earlier = control.continues ? this.recording.steps[this.index - 1].control : undefined;
    const known = earlier ? [...tried, ...earlier.values] : tried;
    const longest = Math.max(1, ...known.map(({ bar }) => bar));

    if (control.heading === null || tried.length === 0)
      return tried.map(({ outcome }) => create("p", { className: "feedback" }, outcome || ""));
    return (earlier ? [control, earlier] : [control]).map(({ label, heading, values }) => create("table", {},
      create("tr", {}, create("th", {}, label), create("th", { colSpan: 2 }, heading || "")),
      ...values.map((value) => {
        const bar = create("div", { hidden: !known.includes(value) });

        bar.style.width = `${100 * value.bar / longest}%`;
        return create("tr", { className: value === control.values[this.progress.value] ? "chosen" : "" },
          create("td", {}, value.label), create("td", {}, bar.hidden ? "?" : value.outcome || ""),
          create("td", { className: "bar" }, bar));
      })));
  }

  /** @returns {HTMLElement[]} */
  createFeedback() {
    const { question, verdict } = this.step;
    const guess = this.progress.guess;

    if (!question || guess === null)
      return verdict ? [create("p", { className: "feedback", innerHTML: verdict })] : [];
    return [create("p", {
      className: `feedback ${guess === question.right.value ? "right" : "wrong"}`,
      innerHTML: question.feedback[guess]
        || question.feedback[question.other].replace(String(question.other), String(guess)),
    })];
  }

  renderPanel() {
    const { question, control, runs, taskNode, solution, verdict } = this.step;
    const { phase, value, tried } = this.progress;
    const hasEnded = tried.has(value) && !this.waits;
    const html = (phase === "playing" ? this.shown.textDuring : this.shown.textAfter);
    const text = html ? create("p", { innerHTML: html }) : this.copy(".text")[0];
    const note = phase === "waiting" ? !taskNode && this.words.think : this.shown.notice || solution;
    const score = this.isLast && (hasEnded || !question) && this.score;
    const offersRestart = (this.isLast || this.index === 0) && this.history.some(({ wasRight }) => wasRight !== null);

    // A screen reader repeats the text only if its words have changed.
    this.text.setAttribute("aria-live", text.textContent === this.text.textContent ? "off" : "polite");
    this.text.innerHTML = text.innerHTML;
    this.input.replaceChildren(
      ...this.copy(runs.length === 0 ? ".question, .choices, .task, .problem" : ".question, .problem"),
      ...question ? [this.createAnswers(question, hasEnded)] : [],
      ...control ? this.createControl(control) : [],
      ...phase === "waiting" ? this.copy(".task") : [],
      ...note ? [create("p", { className: "note" }, note)] : []);
    this.result.replaceChildren(
      ...control ? this.createOutcomes(control) : hasEnded ? this.createFeedback() : [],
      ...score ? [create("p", { className: "score" }, score)] : []);
    this.extras.replaceChildren(
      ...phase === "playing" && !hasEnded && (verdict || control)
        ? [create("button", { id: "skip", className: "skip", onclick: () => this.finish() }, this.words.skip)] : [],
      ...hasEnded || !question ? this.copy(".code") : [],
      ...offersRestart ? [create("button", { id: "restart", className: "skip", onclick: () => this.startOver() },
        this.words.startOver)] : []);
    for (const part of [this.input, this.extras])
      part.hidden = !part.hasChildNodes();
  }

  renderTargets() {
    const { question, taskNode } = this.step;
    const phase = this.progress.phase;

    if (phase === "asking" && question && question.isNode)
      this.picture.setTargets(question.choices.map(({ value }) => value), (node) => this.answer(node));
    else
      this.picture.setTargets(phase === "waiting" && taskNode ? [taskNode] : [], () => this.proceed());
  }

  renderPane() {
    this.picture.setPane(this.track.width, this.pane);
    this.switch.hidden = this.track.panes.length === 1;
    this.switch.textContent = this.nextPane.name;
    this.switch.setAttribute("aria-label", this.words.showPane.split("%s").join(this.nextPane.name));
  }

  renderButtons() {
    const { showMe, showAnswer, pause, play, replay, next } = this.words;
    const phase = this.progress.phase;

    this.back.disabled = this.index === 0;
    this.action.textContent = {
      choosing: showMe, asking: showAnswer, waiting: showMe, playing: this.request !== 0 ? pause : play, done: replay,
    }[phase];
    this.action.hidden = phase === "done" && this.shown.length === 1;
    this.next.textContent = (this.isLast && this.onward && this.onward.textContent) || next;
    this.next.disabled = this.isLast && !this.onward && !this.number.isConnected;
    this.next.classList.toggle("primary", phase === "done" && !this.next.disabled);
  }

  render() {
    const focused = document.activeElement ? document.activeElement.id : "";

    document.body.classList.toggle("slide", SLIDE.matches);
    document.body.dataset.phase = this.progress.phase;
    this.showFrame(this.frame);
    this.picture.svg.setAttribute("aria-label", this.shown.description);
    this.renderPane();
    this.renderPanel();
    this.renderTargets();
    this.renderButtons();
    this.save();

    // The focus stays on a control that was rebuilt, and leaves one that is gone.
    const heir = [document.getElementById(focused), this.action, this.next, this.back]
      .find((element) => element && element.matches(":enabled:not([hidden])"));
    if (focused && heir)
      heir.focus({ preventScroll: true });
  }
}

/** @returns {Promise<Recording>} */
function unpack() {
  const bytes = Uint8Array.from(atob(findElement("#recording").textContent || ""), (byte) => byte.charCodeAt(0));
  const Decompressor = Reflect.get(window, "DecompressionStream");

  return new Response(/** @type {ReadableStream} */ (new Response(bytes).body).pipeThrough(new Decompressor("gzip")))
    .json();
}

// An older browser keeps the document.
if ("DecompressionStream" in window)
  unpack().then((recording) => new Player(recording).start())
    .finally(() => document.documentElement.classList.remove("scripted"));
