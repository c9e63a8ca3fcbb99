/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The terms that the operators of a system use: in MongoDB the leader is the primary, in Kafka a term is an epoch. */

#pragma once

#include "base/types.h"

typedef struct ElectorVocabulary ElectorVocabulary;

const ElectorVocabulary *elector_vocabulary_find (const char *id);
const char *elector_vocabulary_get_id (const ElectorVocabulary *self);
char *elector_vocabulary_list_ids (void);
const char *elector_vocabulary_find_original (const char *word);

const ElectorVocabulary *elector_config_get_vocabulary (const ElectorConfig *self);
const ElectorVocabulary *elector_config_get_default_vocabulary (const ElectorConfig *self);

char *elector_vocabulary_reword (const ElectorConfig *config, char *text);
const char *elector_vocabulary_get_word (const ElectorConfig *config, const char *word);
const char *elector_vocabulary_get_leaderless (const ElectorConfig *config);
const char *elector_vocabulary_get_role (const ElectorConfig *config, guint node, ElectorRole role);
