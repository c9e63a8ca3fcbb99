/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Prints a diagnosis as one JSON object. elector-json(5) lists its fields. */

#pragma once

#include "logs/diagnosis/elector-diagnosis.h"

void elector_cli_print_diagnosis_json (ElectorDiagnosis *diagnosis);
