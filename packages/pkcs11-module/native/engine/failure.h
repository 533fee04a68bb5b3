/* Problems, as OpenSSL's error queue has them: programs print or log it. */
#ifndef HSMLAB_ENGINE_FAILURE_H
#define HSMLAB_ENGINE_FAILURE_H

typedef enum { CANNOT_SIGN = 100, CANNOT_DECRYPT, NOT_SUPPORTED, CANNOT_GENERATE } failure_t;

void failures_load(void);
void failures_unload(void);
/* `why` comes from `refused` or from keys/, so it is in the log. */
void fail(failure_t failure, const char *why);

#endif
