/* Prints the script of each command line in the file `commands`. Tabs separate the executable and the arguments. */
#include <stdio.h>

#include "../../native/script.h"
#include "../../native/system.h"

int main(void) {
  static char line[PATH_ROOM];
  if (freopen("commands", "r", stdin) == NULL) return 1;
  while (fgets(line, sizeof line, stdin) != NULL) {
    size_t length = strlen(line), start = strcspn(line, "\t") + 1;
    for (size_t i = 0; i < length; i++)
      if (line[i] == '\t' || line[i] == '\n') line[i] = '\0';
    puts(script_in(line, line + start, length - start));
  }
  return 0;
}
