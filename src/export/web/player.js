// SPDX-License-Identifier: GPL-3.0-or-later

// The player of an exported lesson or run. It shows recorded frames and texts, and compares an answer with the right
// one. It simulates and lays out nothing. A string called Html was escaped by the exporter.

"use strict";

/**
 * @typedef {string} Html
 *
 * @typedef {object} Track The frames in one layout; svg-recorder.h describes their format.
 * @property {number} width
 * @property {number} height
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
 * @property {number} [taskNode] the node to tap, from 1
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
 * @property {boolean} [isFreeChoice]
 * @property {string} [solution] the faults that solve a challenge
 *
 * @typedef {object} Recording
 * @property {number} rate frames per second
 * @property {string[]} shapes empty for those that the document defines
 * @property {Step[]} steps
 * @property {Object<string, string>} words
 * @property {string[]} [scores] by the number of right answers
 * @property {string} [nextAddress]
 * @property {string} [nextLabel]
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

const SLIDE = matchMedia("(min-width: 900px) and (min-height: 480px) and (orientation: landscape)");
const REDUCED_MOTION = matchMedia("(prefers-reduced-motion: reduce)");
const MIN_TARGET_RADIUS = 24;
const TALL_PICTURE = 500;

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
  const element = Object.assign(document.createElement(tag), properties);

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

/** Shows frames. It touches only the elements whose items have changed. */
class Picture {
  /** @param {string[]} shapes */
  constructor(shapes) {
    this.shapes = shapes;
    this.svg = parseSvg("<svg role=\"img\"><g/><g/></svg>");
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
      this.svg.setAttribute("viewBox", `0 0 ${track.width} ${track.height}`);
    }
    while (this.decoded <= frame)
      this.items = decodeFrame(this.frames[this.decoded++], this.items);
    this.setItems(this.items);
  }

  /** @param {Item[]} items */
  setItems(items) {
    const layer = this.svg.children[0];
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

    this.svg.children[1].replaceChildren(...nodes.filter((node) => node <= places.length).map((node) => {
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
    /** @type {Progress[]} */
    this.history = recording.steps.map((step) => ({
      phase: "choosing", value: step.control ? step.control.initial : 0, tried: new Set(), guess: null, wasRight: null,
    }));

    this.position = create("p", { className: "position" });
    this.bars = recording.steps.map(() => create("span", {}));
    this.title = create("h2", { tabIndex: -1 });
    this.headline = create("figcaption", {});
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

    for (const region of [this.position, this.title, this.text, this.result])
      region.setAttribute("aria-live", "polite");
    findElement("header").append(
      this.position, create("div", { className: "progress" }, ...this.bars.map((bar) => create("div", {}, bar))));
    findElement("main").prepend(create("div", { id: "player" }, this.title, figure, this.panel));
    document.body.append(create("nav", {}, this.back, this.action, this.next));
    document.body.classList.add("plays");
    SLIDE.addEventListener("change", () => this.render());
    addEventListener("hashchange", () => this.openAddress());
    addEventListener("keydown", (event) => this.handleKey(event));
    this.openAddress();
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

    this.open(match ? Number(match[1]) - 1 : 0);
  }

  /**
   * A step that was answered or tried keeps its result.
   * @param {number} index
   */
  open(index) {
    this.index = Math.max(0, Math.min(index, this.history.length - 1));
    this.title.textContent = this.copy("h2").map((title) => title.textContent).join("");
    this.position.textContent = this.step.position;
    this.bars.forEach((bar, i) => bar.style.setProperty("transform", `scaleX(${Number(i <= this.index)})`));
    if (this.progress.guess !== null || (this.step.control && this.progress.phase === "done"))
      this.finish();
    else
      this.begin(this.progress.value);
    scrollTo(0, 0);
    this.panel.scrollTo(0, 0);
    try {
      history.replaceState(null, "", `#step-${this.index + 1}`);
    } catch (error) {
      // A sandboxed frame has no address of its own.
    }
  }

  /** A learner who has answered first gets the feedback, at once. */
  goOn() {
    if (this.progress.guess !== null && this.untried >= 0)
      this.finish();
    else if (!this.isLast)
      this.open(this.index + 1);
    else if (this.recording.nextAddress)
      location.assign(this.recording.nextAddress);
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
    this.render();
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
    if (this.picture.svg.getBoundingClientRect().top < 0)
      this.picture.svg.scrollIntoView();
  }

  finish() {
    const isNews = !this.progress.tried.has(this.progress.value);

    this.setPhase("done", this.run ? this.run.length - 1 : 0);
    this.progress.tried.add(this.progress.value);
    this.grade();
    this.render();
    if (isNews && (this.step.question || (this.step.control && this.progress.value !== this.step.control.initial)))
      this.result.scrollIntoView({ block: "nearest", behavior: REDUCED_MOTION.matches ? "auto" : "smooth" });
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
    if (this.request !== 0)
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

  /** @param {number} frame */
  showFrame(frame) {
    const shown = this.shown;
    const [, headline] = shown.headlines.filter(([first]) => first <= frame).pop() || [0, ""];

    this.frame = frame;
    this.picture.show(shown.tracks[SLIDE.matches ? 0 : 1], frame);
    if (this.headline.textContent !== headline)
      this.headline.textContent = headline;
    this.bars[this.index].style.transform = `scaleX(${(frame + 1) / shown.length})`;
  }

  /** @returns {HTMLElement} */
  createNumberForm() {
    const field = create("input", { id: "number", type: "number", min: "0", max: "999999999", required: true });
    const submit = () => field.reportValidity() && this.answer(field.valueAsNumber);

    field.inputMode = "numeric";
    field.setAttribute("aria-label", this.copy(".question")[0].textContent || "");
    field.onkeydown = (event) => {
      if (event.key !== "Enter")
        return;
      event.preventDefault();
      submit();
    };
    return create("div", { className: "buttons" }, field, create("button", { id: "submit", onclick: submit },
      this.words.submit));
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
    return create("div", { className: `buttons answers${question.isNode ? " nodes" : ""}` }, ...choices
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

  /**
   * A presenter who has answered nothing gets no score.
   * @returns {HTMLElement[]}
   */
  createScore() {
    const score = (this.recording.scores || [])[this.history.filter(({ wasRight }) => wasRight).length];
    const isWanted = !this.isPresented || this.history.some(({ guess }) => guess !== null);

    return this.isLast && score && isWanted ? [create("p", { className: "score" }, score)] : [];
  }

  renderPanel() {
    const { question, control, runs, isFreeChoice, solution, verdict } = this.step;
    const { phase, value, tried } = this.progress;
    const hasEnded = tried.has(value) && !this.waits;
    const html = (phase === "playing" ? this.shown.textDuring : this.shown.textAfter);
    const text = html ? create("p", { innerHTML: html }) : this.copy(".text")[0];
    const note = phase === "waiting" && isFreeChoice ? this.words.oneSolution : this.shown.notice || solution;

    // A screen reader repeats the text only if its words have changed.
    this.text.setAttribute("aria-live", text.textContent === this.text.textContent ? "off" : "polite");
    this.text.innerHTML = text.innerHTML;
    this.input.replaceChildren(
      ...this.copy(runs.length === 0 ? ".question, .choices, .task, .problem" : ".question, .problem"),
      ...question ? [this.createAnswers(question, hasEnded)] : [],
      ...control ? this.createControl(control) : [],
      ...phase === "waiting" || (phase === "choosing" && !runs[0].before) ? this.copy(".task") : [],
      ...note ? [create("p", { className: "note" }, note)] : []);
    this.result.replaceChildren(
      ...control ? this.createOutcomes(control) : hasEnded ? this.createFeedback() : [],
      ...hasEnded || !question ? this.createScore() : []);
    this.extras.replaceChildren(
      ...phase === "playing" && !hasEnded && (verdict || control)
        ? [create("button", { id: "skip", className: "skip", onclick: () => this.finish() }, this.words.skip)] : [],
      ...hasEnded || !question ? this.copy(".code") : []);
    for (const part of [this.input, this.extras])
      part.hidden = !part.hasChildNodes();
  }

  renderTargets() {
    const { question, isFreeChoice } = this.step;
    const phase = this.progress.phase;

    if (phase === "asking" && question && question.isNode)
      this.picture.setTargets(question.choices.map(({ value }) => value), (node) => this.answer(node));
    else if (phase === "waiting" && isFreeChoice)
      this.picture.setTargets(this.shown.tracks[0].nodes.map((_, i) => i + 1), () => this.proceed());
    else
      this.picture.setTargets(phase === "waiting" && this.run && this.run.taskNode ? [this.run.taskNode] : [],
        () => this.proceed());
  }

  renderButtons() {
    const { showMe, showAnswer, pause, play, replay, next } = this.words;
    const phase = this.progress.phase;

    this.back.disabled = this.index === 0;
    this.action.textContent = {
      choosing: showMe, asking: showAnswer, waiting: showMe, playing: this.request !== 0 ? pause : play, done: replay,
    }[phase];
    this.action.hidden = phase === "done" && this.shown.length === 1;
    this.next.textContent = (this.isLast && this.recording.nextLabel) || next;
    this.next.disabled = this.isLast && !this.recording.nextAddress;
    this.next.classList.toggle("primary", phase === "done" && !this.next.disabled);
  }

  render() {
    const focused = document.activeElement ? document.activeElement.id : "";

    document.body.classList.toggle("slide", SLIDE.matches);
    document.body.classList.toggle("tall", !SLIDE.matches
      && [this.shown, ...this.step.runs].some(({ tracks }) => tracks[1].height > TALL_PICTURE));
    document.body.dataset.phase = this.progress.phase;
    this.showFrame(this.frame);
    this.picture.svg.setAttribute("aria-label", this.shown.description);
    this.renderPanel();
    this.renderTargets();
    this.renderButtons();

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
  unpack().then((recording) => new Player(recording).start());
