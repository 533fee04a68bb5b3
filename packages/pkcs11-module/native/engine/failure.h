/* Adds errors to OpenSSL's error queue, which programs print or log. */
#ifndef HSMLAB_ENGINE_FAILURE_H
#define HSMLAB_ENGINE_FAILURE_H

typedef enum { CANNOT_SIGN = 100, CANNOT_DECRYPT, NOT_SUPPORTED, CANNOT_GENERATE } failure_t;

void failures_load(void);
void failures_unload(void);
/* `why` comes from `refused` or from keys/, so it has already been logged. */
void fail(failure_t failure, const char *why);

#endif
