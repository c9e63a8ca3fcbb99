/* SPDX-License-Identifier: GPL-3.0-or-later */

/* For how long a cluster had no leader, as far as lines measure it. */

#pragma once

#include "logs/diagnosis/vacancies.h"

void elector_vacancy_measure (ElectorVacancy *self, const ElectorCluster *cluster);
