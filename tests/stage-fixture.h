/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The rule that every laid-out stage keeps. */

#pragma once

#include "scene/stage-scene.h"

/* Aborts unless the sides of a partition are apart, each holds its nodes and their labels and has a label of its own,
 * and no node, crown, badge or label covers a number or a label. A scene without nodes passes. */
void stage_fixture_assert_clear (const ElectorStageScene *scene);
