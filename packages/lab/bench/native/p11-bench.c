/*
 * A load generator for PKCS#11. It loads any PKCS#11 module like an ordinary program, and counts the calls per second.
 *
 *   p11-bench MODULE PIN keys                                    creates the keys for the operations
 *   p11-bench MODULE PIN pair                                    creates only the key pair for ecdsa
 *   p11-bench MODULE PIN remove                                  destroys those keys
 *   p11-bench MODULE PIN fill COUNT                              creates COUNT AES token keys
 *   p11-bench MODULE PIN churn COUNT                             creates and destroys COUNT AES session keys
 *   p11-bench MODULE PIN OPERATION threads|processes N MS        runs N workers for MS milliseconds
 *   ... RATE                                                     the same at a fixed rate of RATE calls per second
 *
 * OPERATION is info, ecdsa, rsa, hmac (1 KiB), gcm (16,000 bytes), find (one key by its label), list (all objects),
 * session-key (generates and destroys an AES session key), token-pair (the same for a P-256 pair of token keys), or
 * login (logs out and in again; for one worker, because all threads of a process share a login).
 *
 * The keys have the label in the variable P11_BENCH_LABEL, or else p11-bench.
 *
 * With a rate, calls are due at regular times. The next free worker makes the next call. Its latency counts from the time
 * when it was due, so the time that it waited for a worker is included.
 *
 * A call whose HSM was lost is repeated, and its latency includes all attempts. It counts as retried if it then succeeds.
 *
 * Prints one JSON object. It needs only libc.
 */
#define _GNU_SOURCE
#include <errno.h>
#include <pthread.h>
#include <signal.h>
#include <stdatomic.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#include "p11-session.h"

enum { WORKERS_MAX = 64, CHURNERS = 16, SAMPLES_MAX = 1 << 18 };
enum { SIGNATURE_MAX = 512, HMAC_BYTES = 1024, GCM_BYTES = 16000, GCM_IV_BYTES = 12, GCM_TAG_BYTES = 16 };

typedef enum { INFO, ECDSA, RSA, HMAC, GCM, FIND, LIST, SESSION_KEY, TOKEN_PAIR, LOGIN } operation_t;
static const char *const OPERATIONS[] = { "info", "ecdsa", "rsa", "hmac", "gcm", "find", "list",
                                          "session-key", "token-pair", "login" };
/* The operations from ECDSA to FIND need an existing key of this type. */
static const ulong_t KEY_TYPES[] = { [ECDSA] = CKK_EC, [RSA] = CKK_RSA, [HMAC] = CKK_GENERIC_SECRET, [GCM] = CKK_AES,
                                     [FIND] = CKK_EC };

typedef struct {
  uint64_t done, retried, failed, longest_ns;
  ulong_t first_failure;
  uint32_t samples;
  uint32_t nanoseconds[SAMPLES_MAX];
} result_t;

/* Shared by all workers, processes included. */
typedef struct {
  _Atomic int ready, go;
  _Atomic uint64_t start_ns, deadline_ns, calls;
  result_t results[WORKERS_MAX];
} board_t;

static char *label = "p11-bench";
static operation_t operation;
/* Calls per second. 0 means unlimited. */
static double rate;
static board_t *board;

/* Finds up to `*count` objects, and sets `*count`. */
static ulong_t search(ulong_t session, attribute_t *wanted, ulong_t attributes, ulong_t *objects, ulong_t *count) {
  ulong_t code = p11->find_objects_init(session, wanted, attributes);
  if (code != CKR_OK) return code;
  code = p11->find_objects(session, objects, *count, count);
  ulong_t ended = p11->find_objects_final(session);
  return code == CKR_OK ? ended : code;
}

/* Finds the private or secret key of this type. Sets `*key` to 0 if there is none. */
static ulong_t find_key(ulong_t session, ulong_t type, ulong_t *key) {
  ulong_t class = type == CKK_EC || type == CKK_RSA ? CKO_PRIVATE_KEY : CKO_SECRET_KEY, count = 1;
  attribute_t wanted[] = { { CKA_CLASS, &class, sizeof class }, { CKA_KEY_TYPE, &type, sizeof type },
                           { CKA_LABEL, label, strlen(label) } };
  ulong_t code = search(session, wanted, 3, key, &count);
  if (count == 0) *key = 0;
  return code;
}

static ulong_t destroy_labelled(ulong_t session, char *name) {
  ulong_t keys[16], count = 16;
  attribute_t wanted = { CKA_LABEL, name, strlen(name) };
  ulong_t code = search(session, &wanted, 1, keys, &count);
  for (ulong_t i = 0; code == CKR_OK && i < count; i++) code = p11->destroy_object(session, keys[i]);
  return code;
}

static byte_t yes = 1;

static ulong_t generate_pair(ulong_t session, ulong_t type, char *name, ulong_t *public_key, ulong_t *private_key) {
  byte_t p256[] = { 0x06, 0x08, 0x2a, 0x86, 0x48, 0xce, 0x3d, 0x03, 0x01, 0x07 }, f4[] = { 1, 0, 1 };
  ulong_t bits = 2048;
  /* A PKCS#11 URI cannot select by key type, so the id distinguishes the two keys. */
  byte_t id = type == CKK_EC ? 1 : 2;
  attribute_t curve = { CKA_EC_PARAMS, p256, sizeof p256 }, size = { CKA_MODULUS_BITS, &bits, sizeof bits };
  attribute_t for_public[] = { { CKA_TOKEN, &yes, 1 },
                               { CKA_VERIFY, &yes, 1 },
                               { CKA_LABEL, name, strlen(name) },
                               { CKA_ID, &id, 1 },
                               type == CKK_EC ? curve : size,
                               { CKA_PUBLIC_EXPONENT, f4, sizeof f4 } };
  attribute_t for_private[] = { { CKA_TOKEN, &yes, 1 }, { CKA_PRIVATE, &yes, 1 }, { CKA_SENSITIVE, &yes, 1 },
                                { CKA_SIGN, &yes, 1 }, { CKA_ID, &id, 1 }, { CKA_LABEL, name, strlen(name) } };
  mechanism_t how = { type == CKK_EC ? CKM_EC_KEY_PAIR_GEN : CKM_RSA_PKCS_KEY_PAIR_GEN, NULL, 0 };
  return p11->generate_key_pair(session, &how, for_public, type == CKK_EC ? 5 : 6, for_private, 6, public_key,
                                private_key);
}

static ulong_t generate_secret(ulong_t session, ulong_t type) {
  ulong_t bytes = 32, key;
  attribute_t attributes[] = { { CKA_TOKEN, &yes, 1 },
                               { type == CKK_AES ? CKA_ENCRYPT : CKA_SIGN, &yes, 1 },
                               { CKA_VALUE_LEN, &bytes, sizeof bytes }, { CKA_LABEL, label, strlen(label) } };
  mechanism_t how = { type == CKK_AES ? CKM_AES_KEY_GEN : CKM_GENERIC_SECRET_KEY_GEN, NULL, 0 };
  return p11->generate_key(session, &how, attributes, 4, &key);
}

/* A failed call may have created the key, so each attempt searches first. */
static ulong_t ensure_key(ulong_t session, ulong_t type) {
  ulong_t key, public_key, code = find_key(session, type, &key);
  if (code != CKR_OK || key != 0) return code;
  if (type == CKK_EC || type == CKK_RSA) return generate_pair(session, type, label, &public_key, &key);
  return generate_secret(session, type);
}

static void make_keys(int is_all) {
  load();
  ulong_t session = open_session();
  for (int each = ECDSA; each <= (is_all ? GCM : ECDSA); each++) MUST_WITH_RETRIES("a key", ensure_key(session, KEY_TYPES[each]));
  p11->finalize(NULL);
  printf("{}\n");
}

static void remove_keys(void) {
  load();
  ulong_t session = open_session();
  MUST_WITH_RETRIES("C_DestroyObject", destroy_labelled(session, label));
  p11->finalize(NULL);
}

/* `id` is unique, so that a repeated attempt finds the key that a failed call has created. */
static ulong_t add_filling(ulong_t session, uint64_t id[2], int attempt) {
  ulong_t bytes = 32, key, count = 1;
  char name[] = "filling";
  attribute_t attributes[] = { { CKA_ID, id, 2 * sizeof *id }, { CKA_TOKEN, &yes, 1 }, { CKA_ENCRYPT, &yes, 1 },
                               { CKA_VALUE_LEN, &bytes, sizeof bytes }, { CKA_LABEL, name, sizeof name - 1 } };
  mechanism_t how = { CKM_AES_KEY_GEN, NULL, 0 };
  if (attempt > 1) {
    ulong_t code = search(session, attributes, 1, &key, &count);
    if (code != CKR_OK || count > 0) return code;
  }
  return p11->generate_key(session, &how, attributes, 5, &key);
}

static void fill(long count) {
  load();
  ulong_t session = open_session();
  uint64_t from = clock_ns(CLOCK_MONOTONIC);
  for (long i = 0; i < count; i++) {
    uint64_t id[2] = { (uint64_t)getpid(), clock_ns(CLOCK_REALTIME) };
    MUST_WITH_RETRIES("C_GenerateKey", add_filling(session, id, attempt));
  }
  double seconds = (double)(clock_ns(CLOCK_MONOTONIC) - from) / 1e9;
  p11->finalize(NULL);
  printf("{\"seconds\":%.6f}\n", seconds);
}

/* A repeated attempt first destroys the keys that the failed one has left. Each session has its own label for them. */
static ulong_t cycle_token_pair(ulong_t session, int attempt) {
  char name[64];
  snprintf(name, sizeof name, "p11-bench-%d-%lu", (int)getpid(), session);
  ulong_t public_key, private_key, code = attempt > 1 ? destroy_labelled(session, name) : CKR_OK;
  if (code == CKR_OK) code = generate_pair(session, CKK_EC, name, &public_key, &private_key);
  if (code == CKR_OK) code = p11->destroy_object(session, private_key);
  return code == CKR_OK ? p11->destroy_object(session, public_key) : code;
}

/* A session key is lost with its HSM, and the cycle is then repeated. A key of a failed call ends with the session. */
static ulong_t cycle_session_key(ulong_t session) {
  ulong_t bytes = 32, key;
  attribute_t attributes[] = { { CKA_VALUE_LEN, &bytes, sizeof bytes } };
  mechanism_t how = { CKM_AES_KEY_GEN, NULL, 0 };
  ulong_t code = p11->generate_key(session, &how, attributes, 1, &key);
  if (code == CKR_OK) code = p11->destroy_object(session, key);
  return code == CKR_KEY_HANDLE_INVALID || code == CKR_OBJECT_HANDLE_INVALID ? CKR_DEVICE_ERROR : code;
}

static void *churn_main(void *left) {
  ulong_t session = open_session();
  while (atomic_fetch_sub((_Atomic long *)left, 1) > 0) MUST_WITH_RETRIES("a session key", cycle_session_key(session));
  return NULL;
}

/* Grows the logs without leaving any key. Many threads are used, so that they share the log's syncs. */
static void churn(long count) {
  pthread_t threads[CHURNERS];
  _Atomic long left = count;
  load();
  open_session();
  for (int i = 0; i < CHURNERS; i++) pthread_create(&threads[i], NULL, churn_main, (void *)&left);
  for (int i = 0; i < CHURNERS; i++) pthread_join(threads[i], NULL);
  p11->finalize(NULL);
  printf("{}\n");
}

static ulong_t sign(ulong_t session, ulong_t key, ulong_t type, byte_t *message, ulong_t length) {
  byte_t signature[SIGNATURE_MAX];
  ulong_t room = sizeof signature;
  mechanism_t how = { type, NULL, 0 };
  ulong_t code = p11->sign_init(session, &how, key);
  return code == CKR_OK ? p11->sign(session, message, length, signature, &room) : code;
}

/* If the IV is all zeros, CloudHSM generates an IV and writes it into that buffer. */
static ulong_t encrypt(ulong_t session, ulong_t key, byte_t *message) {
  byte_t iv[GCM_IV_BYTES] = { 0 }, ciphertext[GCM_BYTES + GCM_TAG_BYTES];
  ulong_t room = sizeof ciphertext;
  gcm_t parameter = { iv, sizeof iv, sizeof iv * 8, NULL, 0, GCM_TAG_BYTES * 8 };
  mechanism_t how = { CKM_AES_GCM, &parameter, sizeof parameter };
  ulong_t code = p11->encrypt_init(session, &how, key);
  return code == CKR_OK ? p11->encrypt(session, message, GCM_BYTES, ciphertext, &room) : code;
}

static ulong_t list(ulong_t session) {
  ulong_t objects[512], count = 1;
  ulong_t code = p11->find_objects_init(session, NULL, 0);
  while (code == CKR_OK && count > 0) code = p11->find_objects(session, objects, 512, &count);
  ulong_t ended = p11->find_objects_final(session);
  return code == CKR_OK ? ended : code;
}

static ulong_t log_in_again(ulong_t session, int attempt) {
  ulong_t code = p11->logout(session);
  return code == CKR_OK || (attempt > 1 && code == CKR_USER_NOT_LOGGED_IN) ? log_in(session) : code;
}

static ulong_t find_again(ulong_t session, ulong_t key) {
  ulong_t found, code = find_key(session, CKK_EC, &found);
  return code == CKR_OK && found != key ? CKR_GENERAL_ERROR : code;
}

static ulong_t once(ulong_t session, ulong_t key, byte_t *message, int attempt) {
  session_info_t info;
  switch (operation) {
    case INFO: return p11->get_session_info(session, &info);
    case ECDSA: return sign(session, key, CKM_ECDSA, message, 32);
    case RSA: return sign(session, key, CKM_RSA_PKCS, message, 51);
    case HMAC: return sign(session, key, CKM_SHA256_HMAC, message, HMAC_BYTES);
    case GCM: return encrypt(session, key, message);
    case FIND: return find_again(session, key);
    case LIST: return list(session);
    case SESSION_KEY: return cycle_session_key(session);
    case TOKEN_PAIR: return cycle_token_pair(session, attempt);
    case LOGIN: return log_in_again(session, attempt);
  }
  return 0;
}

/* Waits for the next call in the schedule that all workers share. Returns the time when the call was due. */
static uint64_t next_due_ns(void) {
  uint64_t call = atomic_fetch_add(&board->calls, 1);
  uint64_t due = atomic_load(&board->start_ns) + (uint64_t)((double)call * 1e9 / rate);
  struct timespec until = { (time_t)(due / 1000000000u), (long)(due % 1000000000u) };
  while (clock_nanosleep(CLOCK_MONOTONIC, TIMER_ABSTIME, &until, NULL) == EINTR) continue;
  return due;
}

/* Opens a session and repeats the operation until the deadline. */
static void work(result_t *result) {
  ulong_t session = open_session();
  int needs_key = operation >= ECDSA && operation <= FIND;
  ulong_t key = 0;
  if (needs_key) MUST_WITH_RETRIES("C_FindObjects", find_key(session, KEY_TYPES[operation], &key));
  if (needs_key && key == 0) fail("there is no key; call `keys` first", 0);
  byte_t message[GCM_BYTES];
  memset(message, 0x5a, sizeof message);
  MUST_WITH_RETRIES("first operation", once(session, key, message, attempt));

  atomic_fetch_add(&board->ready, 1);
  /* Poll slowly, so that the waiting workers leave processor time for the workers that are still starting. */
  while (atomic_load(&board->go) == 0) usleep(1000);
  /* Remove the default timer slack, which delays each wake-up by up to 50 microseconds. */
  prctl(PR_SET_TIMERSLACK, 1);
  uint64_t deadline = atomic_load(&board->deadline_ns), from = clock_ns(CLOCK_MONOTONIC);
  while (from < deadline) {
    if (rate > 0 && (from = next_due_ns()) >= deadline) break;
    ulong_t code;
    int attempt = 1;
    while (backs_off(code = once(session, key, message, attempt), attempt)) attempt++;
    uint64_t to = clock_ns(CLOCK_MONOTONIC), took = to - from;
    if (code == CKR_OK) {
      result->done++;
      if (attempt > 1) result->retried++;
    } else {
      if (result->failed++ == 0) result->first_failure = code;
      usleep(1000);
      to = clock_ns(CLOCK_MONOTONIC);
    }
    if (took > result->longest_ns) result->longest_ns = took;
    result->nanoseconds[result->samples++ % SAMPLES_MAX] = took > UINT32_MAX ? UINT32_MAX : (uint32_t)took;
    from = to;
  }
}

static void *thread_main(void *argument) {
  work(argument);
  return NULL;
}

static void start_when_ready(int workers, long milliseconds) {
  while (atomic_load(&board->ready) < workers) {
    int status;
    if (waitpid(-1, &status, WNOHANG) > 0) exit(1);
    usleep(1000);
  }
  uint64_t start = clock_ns(CLOCK_MONOTONIC);
  atomic_store(&board->start_ns, start);
  atomic_store(&board->deadline_ns, start + (uint64_t)milliseconds * 1000000u);
  atomic_store(&board->go, 1);
}

static void run_threads(int workers, long milliseconds) {
  pthread_t threads[WORKERS_MAX];
  load();
  for (int i = 0; i < workers; i++) pthread_create(&threads[i], NULL, thread_main, &board->results[i]);
  start_when_ready(workers, milliseconds);
  for (int i = 0; i < workers; i++) pthread_join(threads[i], NULL);
  p11->finalize(NULL);
}

static void run_processes(int workers, long milliseconds) {
  for (int i = 0; i < workers; i++) {
    pid_t parent = getpid();
    if (fork() != 0) continue;
    prctl(PR_SET_PDEATHSIG, SIGKILL);
    if (getppid() != parent) _exit(1);
    /* Log in one at a time: SoftHSM writes its token at each login, and other processes cannot read it meanwhile. */
    while (atomic_load(&board->ready) < i) usleep(1000);
    load();
    work(&board->results[i]);
    p11->finalize(NULL);
    _exit(0);
  }
  start_when_ready(workers, milliseconds);
  int status;
  while (waitpid(-1, &status, 0) > 0) if (!WIFEXITED(status) || WEXITSTATUS(status) != 0) exit(1);
}

static int ascending(const void *one, const void *other) {
  uint32_t a = *(const uint32_t *)one, b = *(const uint32_t *)other;
  return (a > b) - (a < b);
}

static uint64_t cpu_us(int who) {
  struct rusage usage;
  getrusage(who, &usage);
  return (uint64_t)(usage.ru_utime.tv_sec + usage.ru_stime.tv_sec) * 1000000u +
         (uint64_t)(usage.ru_utime.tv_usec + usage.ru_stime.tv_usec);
}

static void report(int workers, long milliseconds) {
  uint64_t done = 0, retried = 0, failed = 0, longest = 0;
  ulong_t first_failure = 0;
  size_t count = 0;
  uint32_t *all = malloc((size_t)workers * SAMPLES_MAX * sizeof *all);
  if (all == NULL) fail("out of memory", 0);
  for (int i = 0; i < workers; i++) {
    result_t *each = &board->results[i];
    uint32_t kept = each->samples < SAMPLES_MAX ? each->samples : SAMPLES_MAX;
    memcpy(all + count, each->nanoseconds, kept * sizeof *all);
    count += kept;
    done += each->done;
    retried += each->retried;
    failed += each->failed;
    if (first_failure == 0) first_failure = each->first_failure;
    if (each->longest_ns > longest) longest = each->longest_ns;
  }
  qsort(all, count, sizeof *all, ascending);
  double p50 = count == 0 ? 0 : all[count / 2] / 1e3, p99 = count == 0 ? 0 : all[count * 99 / 100] / 1e3;
  printf("{\"done\":%llu,\"retried\":%llu,\"failed\":%llu,\"firstFailure\":%lu,\"perSecond\":%.1f,"
         "\"p50Micros\":%.1f,\"p99Micros\":%.1f,\"longestMicros\":%.1f,\"cpuMicros\":%llu}\n",
         (unsigned long long)done, (unsigned long long)retried, (unsigned long long)failed, first_failure,
         (double)done * 1e3 / (double)milliseconds, p50, p99, (double)longest / 1e3,
         (unsigned long long)(cpu_us(RUSAGE_SELF) + cpu_us(RUSAGE_CHILDREN)));
}

static int usage(void) {
  fprintf(stderr, "usage: p11-bench MODULE PIN keys | pair | remove | fill COUNT | churn COUNT | "
                  "info|ecdsa|rsa|hmac|gcm|find|list|session-key|token-pair|login "
                  "threads|processes WORKERS MILLIS [RATE]\n");
  return 2;
}

int main(int argc, char **argv) {
  if (argc < 4) return usage();
  module_path = argv[1];
  pin = argv[2];
  const char *what = argv[3];
  signal(SIGPIPE, SIG_IGN);
  if (getenv("P11_BENCH_LABEL") != NULL) label = getenv("P11_BENCH_LABEL");
  if (argc == 4 && strcmp(what, "keys") == 0) return make_keys(1), 0;
  if (argc == 4 && strcmp(what, "pair") == 0) return make_keys(0), 0;
  if (argc == 4 && strcmp(what, "remove") == 0) return remove_keys(), 0;
  if (argc == 5 && strcmp(what, "fill") == 0) return fill(atol(argv[4])), 0;
  if (argc == 5 && strcmp(what, "churn") == 0) return churn(atol(argv[4])), 0;
  if (argc != 7 && argc != 8) return usage();

  while (operation <= LOGIN && strcmp(what, OPERATIONS[operation]) != 0) operation++;
  if (operation > LOGIN) return usage();
  int workers = atoi(argv[5]);
  long milliseconds = atol(argv[6]);
  rate = argc == 8 ? atof(argv[7]) : 0;
  if (workers < 1 || workers > WORKERS_MAX || milliseconds < 1 || (argc == 8 && rate <= 0)) return usage();
  board = mmap(NULL, sizeof *board, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
  if (board == MAP_FAILED) fail("mmap", (ulong_t)errno);
  if (strcmp(argv[4], "threads") == 0) run_threads(workers, milliseconds);
  else run_processes(workers, milliseconds);
  report(workers, milliseconds);
  return 0;
}
