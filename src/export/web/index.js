// SPDX-License-Identifier: GPL-3.0-or-later

// The index of the course. Each card shows the summary that the player has stored for its page.

"use strict";

/** @param {HTMLElement} card */
function showSummary(card) {
  const line = card.querySelector(".summary") || card.appendChild(document.createElement("p"));

  line.className = "summary";
  try {
    line.textContent = JSON.parse(localStorage.getItem(`elector-${card.dataset.checksum}`) || "{}").summary || "";
  } catch (error) {
    // Without storage, there is no progress to show.
  }
}

// This event also follows a return from a lesson, for which the browser may not load the index again.
addEventListener("pageshow", () => document.querySelectorAll("a").forEach(showSummary));
