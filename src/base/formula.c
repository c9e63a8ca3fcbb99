/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A recursive descent over this grammar:
 *
 *   sum     = product {("+" | "-") product}
 *   product = signed {("*" | "/") signed | power}
 *   signed  = {"+" | "-"} power
 *   power   = primary [exponent]
 *   primary = number | variable | bracket sum bracket | function [exponent] (bracket sum bracket | power)
 */

#include "base/formula.h"

#include "base/error.h"
#include "base/spelling.h"

#include <glib/gi18n-lib.h>
#include <math.h>
#include <string.h>

#define DEPTH_MAX 32

typedef struct
{
  const char *cursor;
  const char *symbols;
  const double *values;
  guint32 used;
  guint depth;
  GError *error;
} Parser;

static double
identity (double value)
{
  return value;
}

/* A longer name comes before its prefix. */
static const struct
{
  const char *name;
  double (*apply) (double);
} functions[] = {
  { "log10", log10 }, { "log_10", log10 }, { "log2", log2 }, { "log_2", log2 }, { "log₂", log2 }, { "log", log2 },
  { "lg", log2 },     { "ln", log },       { "sqrt", sqrt }, { "√", sqrt },     { "ceil", ceil }, { "floor", floor },
};

static const struct
{
  const char *open;
  const char *close;
  double (*apply) (double);
} brackets[] = { { "(", ")", identity }, { "[", "]", identity }, { "⌈", "⌉", ceil }, { "⌊", "⌋", floor } };

static double parse_sum (Parser *self);
static double parse_signed (Parser *self);
static double parse_power (Parser *self);

/* Skips spaces, and returns the next byte. After an error, the text seems to end. */
static char
peek (Parser *self)
{
  self->cursor += strspn (self->cursor, " ");
  return self->error == NULL ? *self->cursor : '\0';
}

static gboolean
accept (Parser *self, const char *token)
{
  if (peek (self) == '\0' || !g_str_has_prefix (self->cursor, token))
    return FALSE;
  self->cursor += strlen (token);
  return TRUE;
}

static double
fail (Parser *self, const char *problem)
{
  if (self->error == NULL)
    elector_refuse (&self->error, ELECTOR_ERROR_SYNTAX, "%s", problem);
  return NAN;
}

static double
fail_here (Parser *self)
{
  g_autofree char *problem =
      peek (self) == '\0'
          ? g_strdup (_ ("the formula is incomplete"))
          : g_strdup_printf (_ ("cannot read “%s”; write a formula in n, like “n(n+1)/2” or “8n log n”"), self->cursor);

  return fail (self, problem);
}

/* These three return the index in their table of what comes next, or -1. */

static int
find_function (Parser *self)
{
  for (guint i = 0; i < G_N_ELEMENTS (functions) && peek (self) != '\0'; i++)
    if (g_str_has_prefix (self->cursor, functions[i].name))
      return (int) i;
  return -1;
}

static int
find_bracket (Parser *self)
{
  for (guint i = 0; i < G_N_ELEMENTS (brackets) && peek (self) != '\0'; i++)
    if (g_str_has_prefix (self->cursor, brackets[i].open))
      return (int) i;
  return -1;
}

static int
find_variable (Parser *self)
{
  const char *symbol = peek (self) != '\0' ? strchr (self->symbols, peek (self)) : NULL;

  return symbol != NULL ? (int) (symbol - self->symbols) : -1;
}

/* Whether a factor follows without a sign of multiplication. A number cannot, because "n2" may mean n². */
static gboolean
is_at_factor (Parser *self)
{
  return find_variable (self) >= 0 || find_bracket (self) >= 0 || find_function (self) >= 0;
}

/* Spaces may group digits. */
static double
parse_number (Parser *self)
{
  g_autoptr (GString) digits = g_string_new (NULL);

  while (g_ascii_isdigit (peek (self)) || (peek (self) == '.' && strchr (digits->str, '.') == NULL))
    g_string_append_c (digits, *self->cursor++);
  return g_ascii_strtod (digits->str, NULL);
}

/* Returns 1 if there is none. */
static double
parse_exponent (Parser *self)
{
  if (accept (self, "²"))
    return 2;
  if (accept (self, "³"))
    return 3;
  return accept (self, "^") || accept (self, "**") ? parse_signed (self) : 1;
}

static double
parse_brackets (Parser *self, int index)
{
  double value = 0;

  accept (self, brackets[index].open);
  value = parse_sum (self);
  return accept (self, brackets[index].close) ? brackets[index].apply (value) : fail_here (self);
}

static double
parse_call (Parser *self, int index)
{
  double exponent = 0;
  double argument = 0;

  accept (self, functions[index].name);
  exponent = parse_exponent (self);
  if (find_bracket (self) >= 0)
    return pow (functions[index].apply (parse_brackets (self, find_bracket (self))), exponent);
  argument = parse_power (self);
  if (find_variable (self) >= 0 || find_bracket (self) >= 0)
    return fail (self, _ ("the argument of a function is ambiguous; put it in parentheses"));
  return pow (functions[index].apply (argument), exponent);
}

static double
parse_primary (Parser *self)
{
  int variable = find_variable (self);

  if (g_ascii_isdigit (peek (self)))
    return parse_number (self);
  if (find_bracket (self) >= 0)
    return parse_brackets (self, find_bracket (self));
  if (find_function (self) >= 0)
    return parse_call (self, find_function (self));
  if (variable < 0)
    return fail_here (self);
  self->cursor++;
  self->used |= 1U << variable;
  return self->values[variable];
}

static double
parse_power (Parser *self)
{
  double value = 0;

  if (++self->depth > DEPTH_MAX)
    return fail (self, _ ("the formula is nested too deeply"));
  value = parse_primary (self);
  value = pow (value, parse_exponent (self));
  self->depth--;
  return value;
}

static double
parse_signed (Parser *self)
{
  double sign = 1;

  while (peek (self) == '+' || peek (self) == '-')
    sign = *self->cursor++ == '-' ? -sign : sign;
  return sign * parse_power (self);
}

static double
parse_product (Parser *self)
{
  double value = parse_signed (self);

  for (;;)
    if (accept (self, "*") || accept (self, "·") || accept (self, "⋅") || accept (self, "×"))
      value *= parse_signed (self);
    else if (accept (self, "/"))
      value /= parse_signed (self);
    else if (is_at_factor (self))
      value *= parse_power (self);
    else
      return value;
}

static double
parse_sum (Parser *self)
{
  double value = parse_product (self);

  while (peek (self) == '+' || peek (self) == '-')
    value += parse_product (self);
  return value;
}

gboolean
elector_formula_evaluate (const char *text, guint n, double *value, GError **error)
{
  return elector_formula_evaluate_with (text, "n", &(double) { n }, &(guint32) { 0 }, value, error);
}

gboolean
elector_formula_evaluate_with (const char *text, const char *symbols, const double *values, guint32 *used,
                               double *value, GError **error)
{
  g_autofree char *plain = elector_spelling_normalize (text);
  g_autofree char *lower = g_ascii_strdown (plain, -1);
  Parser self = { .cursor = lower, .symbols = symbols, .values = values };

  *value = parse_sum (&self);
  *used |= self.used;
  if (peek (&self) != '\0')
    fail_here (&self);
  if (self.error == NULL)
    return TRUE;
  g_propagate_error (error, self.error);
  return FALSE;
}
