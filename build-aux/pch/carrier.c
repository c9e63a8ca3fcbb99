/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Meson precompiles a header only for a target that has a source. */
