#include "script.h"

#include <string.h>

#include "path.h"

/* Each list is separated by spaces. An entry that ends with `*` is a prefix. */
typedef struct {
  const char *name, *flags, *with_value, *before_name;
} interpreter_t;

static const interpreter_t INTERPRETERS[] = {
  { "python", "-u -B -E -I -O -OO -P -s -S -q -b -W* -X*", "-W -X", "-m" },
  { "node", "--enable-source-maps --no-warnings --max-old-space-size=* --env-file=* --import=*", "-r --require --import", "" },
  { "java", "-D* -X* -ea -server -javaagent:* --add-exports=* --add-opens=*", "-cp -classpath --class-path --add-exports --add-opens", "-jar" },
  { "ruby", "-w", "-I -r", "" },
  { "perl", "-w -T", "-I", "" },
  { "php", "", "-d", "-f" },
  { "dotnet", "exec", "", "" },
};

static bool is_listed(const char *list, const char *argument) {
  while (*list != '\0') {
    size_t length = strcspn(list, " ");
    bool is_prefix = list[length - 1] == '*';
    if (strncmp(list, argument, length - is_prefix) == 0 && (is_prefix || argument[length] == '\0')) return true;
    list += length + (list[length] == ' ');
  }
  return false;
}

/* A version may follow the name, as in python3.11. */
static bool is_named(const char *file, const char *name) {
  size_t length = strlen(name);
  return strncmp(file, name, length) == 0 && file[length + strspn(file + length, "0123456789.")] == '\0';
}

static const char *script_of(const interpreter_t *interpreter, const char *arguments, const char *end) {
  /* A program that sets its process title overwrites its arguments. */
  if (!is_named(name_in(arguments), interpreter->name)) return "";
  bool is_value = true, is_name = false;
  for (const char *next = arguments; next < end && next + strlen(next) < end; next += strlen(next) + 1) {
    if (is_value) is_value = false;
    else if (!is_name && is_listed(interpreter->before_name, next)) is_name = true;
    else if (!is_name && is_listed(interpreter->with_value, next)) is_value = true;
    else if (is_name || !is_listed(interpreter->flags, next)) return *next == '-' || *next == '@' ? "" : name_in(next);
  }
  return "";
}

const char *script_in(const char *executable, const char *arguments, size_t length) {
  for (size_t i = 0; i < sizeof INTERPRETERS / sizeof *INTERPRETERS; i++)
    if (is_named(executable, INTERPRETERS[i].name)) return script_of(&INTERPRETERS[i], arguments, arguments + length);
  return "";
}
