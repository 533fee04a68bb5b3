#include "script.h"

#include <stdio.h>
#include <string.h>

#include "path.h"

/* Each list is separated by spaces. An entry that ends with `*` is a prefix. */
typedef struct {
  const char *name, *flags, *with_value, *before_name;
} interpreter_t;

static const interpreter_t INTERPRETERS[] = {
  { "python", "-u -B -E -I -O -OO -P -s -S -q -b -W* -X*", "-W -X", "-m" },
  { "java", "-D* -X* -ea -server -javaagent:* --add-exports=* --add-opens=*", "-cp -classpath --class-path --add-exports --add-opens", "-jar" },
  { "ruby", "-w", "-I -r", "" },
  { "perl", "-w -T", "-I", "" },
  { "php", "", "-d", "-f" },
  { "dotnet", "exec", "", "" },
};

/* Node's options that take the next argument. V8's options take a value only after `=`. */
static const char NODE_WITH_VALUE[] =
  "-C -r --allow-fs-read --allow-fs-write --bench-* --build-sea --build-snapshot-config --conditions --config-file --cpu-prof-* --debug-port "
  "--diagnostic-dir --disable-proto --disable-warning --dns-result-order --env-file* --experimental-loader --experimental-package-map "
  "--experimental-sea-config --experimental-test-isolation --experimental-test-tag-filter --heap-prof-* --heapsnapshot-* --icu-data-dir "
  "--import --input-type --inspect-port --inspect-publish-uid --loader --localstorage-file --max-http-header-size "
  "--max-old-space-size-percentage --network-family-autoselection-attempt-timeout --openssl-config --process-timeout --redirect-warnings "
  "--report-dir* --report-filename --report-signal --require --secure-heap* --security-revert* --stack-trace-limit --test-concurrency "
  "--test-coverage-branches --test-coverage-exclude --test-coverage-functions --test-coverage-include --test-coverage-lines "
  "--test-global-setup --test-isolation --test-name-pattern --test-random-seed --test-reporter* --test-rerun-failures --test-shard "
  "--test-skip-pattern --test-timeout --title --tls-cipher-list --tls-keylog --trace-event-* --trace-require-module --unhandled-rejections "
  "--use-largepages --v8-pool-size --watch-kill-signal --watch-path";
/* After these options, the arguments are inline code or belong to the program. */
static const char NODE_WITHOUT_SCRIPT[] = "- -e -p -pe --eval --print --run --snapshot-blob --vfs-load";
enum { OPTION_ROOM = 64 };

static bool is_listed(const char *list, const char *argument) {
  while (*list != '\0') {
    size_t length = strcspn(list, " ");
    bool is_prefix = list[length - 1] == '*';
    if (strncmp(list, argument, length - is_prefix) == 0 && (is_prefix || argument[length] == '\0')) return true;
    list += length + (list[length] == ' ');
  }
  return false;
}

/* A version may follow the name, as in python3.11 or node-26. */
static bool is_named(const char *file, const char *name) {
  size_t length = strlen(name);
  return strncmp(file, name, length) == 0 && file[length + strspn(file + length, "0123456789.-")] == '\0';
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

static bool is_node(const char *file) { return is_named(file, "node") || is_named(file, "nodejs"); }

/* Rejects the value of an option of a later Node, and a URL of --entry-url with code or a query. The program may have changed its folder. */
static bool is_node_script(const char *path) {
  const char *ending = strrchr(path, '.');
  if (ending != NULL && is_listed(".js .cjs .mjs .jsx .ts .cts .mts .tsx", ending) && strpbrk(path, ",?#") == NULL) return true;
  ON_HEAP(char, completed, PATH_ROOM, false);
  return exists(path) || (snprintf(completed, PATH_ROOM, "%s.js", path) < PATH_ROOM && exists(completed));
}

static const char *node_script_of(const char *arguments, const char *end) {
  if (!is_node(name_in(arguments))) return "";
  const char *first = arguments + strlen(arguments) + 1;
  bool is_value = false, is_name = false;
  for (const char *next = first; next < end && next + strlen(next) < end; next += strlen(next) + 1) {
    if (is_value) {
      is_value = false;
      continue;
    }
    if (is_name || *next != '-') return next == first || is_node_script(next) ? name_in(next) : "";
    char option[OPTION_ROOM] = "";
    size_t length = strcspn(next, "=");
    for (size_t i = 0; i < length && i < OPTION_ROOM - 1; i++) option[i] = next[i] == '_' ? '-' : next[i];
    if (is_listed(NODE_WITHOUT_SCRIPT, option)) return "";
    is_name = strcmp(next, "--") == 0;
    is_value = next[length] == '\0' && is_listed(NODE_WITH_VALUE, option);
  }
  return "";
}

const char *script_in(const char *executable, const char *arguments, size_t length) {
  if (is_node(executable)) return node_script_of(arguments, arguments + length);
  for (size_t i = 0; i < sizeof INTERPRETERS / sizeof *INTERPRETERS; i++)
    if (is_named(executable, INTERPRETERS[i].name)) return script_of(&INTERPRETERS[i], arguments, arguments + length);
  return "";
}
