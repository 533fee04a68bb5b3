/*
 * What Oracle Database asks of an HSM for transparent data encryption (TDE), in its order, as far as it is known: the
 * master key stays in the HSM; each tablespace has a key of its own, which the database keeps encrypted by the master key.
 * The file `database` stands for the database's own. oracle-tde.md tells how to use this.
 */
#define _DEFAULT_SOURCE
#include <dlfcn.h>
#include <p11-kit/pkcs11.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define KEY_BYTES 32
#define BLOCK_BYTES 16
#define LABEL_PREFIX "ORACLE.SECURITY.KM.ENCRYPTION."
#define TABLESPACES_MAX 64

/* A tablespace's key as the database stores it: encrypted by the master key. */
typedef struct {
  char name[32];
  CK_BYTE iv[BLOCK_BYTES];
  CK_BYTE encrypted[KEY_BYTES];
} tablespace;

/* What the database keeps in its own files. */
typedef struct {
  char master[100]; /* The label of the master key. */
  size_t count;
  tablespace tablespaces[TABLESPACES_MAX];
} database;

static CK_FUNCTION_LIST_PTR p11;
static CK_SESSION_HANDLE session;
static CK_SLOT_ID slot;
static database db;

static void fail(const char *format, ...) {
  va_list words;
  va_start(words, format);
  vfprintf(stderr, format, words);
  va_end(words);
  fputc('\n', stderr);
  exit(1);
}

static void done(CK_RV code, const char *call) {
  if (code != CKR_OK) fail("%s: 0x%lx", call, code);
}

/* ADMINISTER KEY MANAGEMENT SET KEYSTORE OPEN IDENTIFIED BY "user:password" */
static void open_keystore(const char *module, const char *pin) {
  void *library = dlopen(module, RTLD_NOW);
  if (library == NULL) fail("no PKCS#11 library: %s", dlerror());
  CK_C_GetFunctionList get_functions = (CK_C_GetFunctionList)dlsym(library, "C_GetFunctionList");
  done(get_functions(&p11), "C_GetFunctionList");
  done(p11->C_Initialize(NULL), "C_Initialize");
  CK_ULONG slots = 1;
  done(p11->C_GetSlotList(CK_TRUE, &slot, &slots), "C_GetSlotList");
  CK_TOKEN_INFO token;
  done(p11->C_GetTokenInfo(slot, &token), "C_GetTokenInfo");
  if (token.flags & CKF_WRITE_PROTECTED) fail("the token is write-protected");
  const CK_MECHANISM_TYPE needed[] = {CKM_AES_KEY_GEN, CKM_AES_CBC, CKM_AES_CBC_PAD};
  for (size_t i = 0; i < sizeof needed / sizeof *needed; i++) {
    CK_MECHANISM_INFO info;
    done(p11->C_GetMechanismInfo(slot, needed[i], &info), "C_GetMechanismInfo");
  }
  done(p11->C_OpenSession(slot, CKF_RW_SESSION | CKF_SERIAL_SESSION, NULL, NULL, &session), "C_OpenSession");
  done(p11->C_Login(session, CKU_USER, (CK_UTF8CHAR_PTR)pin, strlen(pin)), "C_Login");
}

/* Oracle looks for a master key by its label alone. */
static CK_OBJECT_HANDLE find_master(const char *label) {
  CK_ATTRIBUTE template[] = {{CKA_LABEL, (void *)label, strlen(label)}};
  CK_OBJECT_HANDLE found = CK_INVALID_HANDLE;
  CK_ULONG how_many = 0;
  done(p11->C_FindObjectsInit(session, template, 1), "C_FindObjectsInit");
  done(p11->C_FindObjects(session, &found, 1, &how_many), "C_FindObjects");
  done(p11->C_FindObjectsFinal(session), "C_FindObjectsFinal");
  if (how_many != 1) fail("the HSM has no master key %s", label);
  return found;
}

static void decrypt_key(const tablespace *from, CK_OBJECT_HANDLE master, CK_BYTE key[KEY_BYTES]) {
  CK_MECHANISM cbc = {CKM_AES_CBC, (void *)from->iv, BLOCK_BYTES};
  CK_ULONG length = KEY_BYTES;
  done(p11->C_DecryptInit(session, &cbc, master), "C_DecryptInit");
  done(p11->C_Decrypt(session, (CK_BYTE_PTR)from->encrypted, KEY_BYTES, key, &length), "C_Decrypt");
}

static void encrypt_key(tablespace *to, CK_OBJECT_HANDLE master, CK_BYTE key[KEY_BYTES]) {
  done(p11->C_GenerateRandom(session, to->iv, BLOCK_BYTES), "C_GenerateRandom");
  CK_MECHANISM cbc = {CKM_AES_CBC, to->iv, BLOCK_BYTES};
  CK_ULONG length = 0;
  done(p11->C_EncryptInit(session, &cbc, master), "C_EncryptInit");
  done(p11->C_Encrypt(session, key, KEY_BYTES, NULL, &length), "C_Encrypt, for the length");
  if (length != KEY_BYTES) fail("%lu bytes for a key of %d", length, KEY_BYTES);
  done(p11->C_Encrypt(session, key, KEY_BYTES, to->encrypted, &length), "C_Encrypt");
}

/* Whether the token keeps data objects. Oracle does without them where it does not, as CloudHSM. */
static void probe_data_objects(void) {
  CK_OBJECT_CLASS class = CKO_DATA;
  CK_BBOOL yes = CK_TRUE;
  char label[] = "DATA_OBJECT_SUPPORTED_IDEN";
  CK_ATTRIBUTE template[] = {
      {CKA_CLASS, &class, sizeof class}, {CKA_TOKEN, &yes, 1}, {CKA_LABEL, label, strlen(label)}};
  CK_OBJECT_HANDLE probe;
  CK_RV code = p11->C_CreateObject(session, template, 3, &probe);
  if (code == CKR_OK) done(p11->C_DestroyObject(session, probe), "C_DestroyObject");
  printf("data objects: %s\n", code == CKR_OK ? "yes" : "no");
}

static void expect(CK_OBJECT_HANDLE key, CK_ATTRIBUTE_TYPE type, CK_BBOOL value) {
  CK_BBOOL has = !value;
  CK_ATTRIBUTE attribute = {type, &has, 1};
  done(p11->C_GetAttributeValue(session, key, &attribute, 1), "C_GetAttributeValue");
  if (has != value) fail("attribute 0x%lx of the master key is %d", type, has);
}

/* `06` and 32 hexadecimal digits name a master key; its label has the name's characters as hexadecimal digits. */
static void draw_label(char *label) {
  CK_BYTE id[16];
  char name[2 + 2 * sizeof id + 1] = "06";
  done(p11->C_GenerateRandom(session, id, sizeof id), "C_GenerateRandom");
  for (size_t i = 0; i < sizeof id; i++) sprintf(name + 2 + 2 * i, "%02X", id[i]);
  strcpy(label, LABEL_PREFIX);
  for (size_t i = 0; name[i] != 0; i++) sprintf(label + strlen(LABEL_PREFIX) + 2 * i, "%02X", name[i]);
}

static CK_OBJECT_HANDLE generate_master(const char *label) {
  CK_OBJECT_CLASS class = CKO_SECRET_KEY;
  CK_KEY_TYPE type = CKK_AES;
  CK_ULONG bytes = KEY_BYTES;
  CK_BBOOL yes = CK_TRUE, no = CK_FALSE;
  CK_ATTRIBUTE template[] = {
      {CKA_CLASS, &class, sizeof class},
      {CKA_KEY_TYPE, &type, sizeof type},
      {CKA_VALUE_LEN, &bytes, sizeof bytes},
      {CKA_LABEL, (void *)label, strlen(label)},
      {CKA_TOKEN, &yes, 1},
      {CKA_PRIVATE, &yes, 1},
      {CKA_SENSITIVE, &yes, 1},
      {CKA_EXTRACTABLE, &no, 1},
      {CKA_MODIFIABLE, &no, 1},
      {CKA_ENCRYPT, &yes, 1},
      {CKA_DECRYPT, &yes, 1},
      {CKA_WRAP, &yes, 1},
      {CKA_UNWRAP, &yes, 1},
  };
  CK_MECHANISM generate = {CKM_AES_KEY_GEN, NULL, 0};
  /* Oracle's structures are packed, so the handle may lie on an odd address. */
  struct __attribute__((packed)) {
    char before;
    CK_OBJECT_HANDLE handle;
  } master;
  void *handle = (char *)&master + 1;
  done(p11->C_GenerateKey(session, &generate, template, sizeof template / sizeof *template, handle), "C_GenerateKey");
  return master.handle;
}

/* ADMINISTER KEY MANAGEMENT SET KEY: the first master key, or a new one for all that there is. */
static void set_key(void) {
  CK_OBJECT_HANDLE old = db.master[0] == 0 ? CK_INVALID_HANDLE : find_master(db.master);
  probe_data_objects();
  draw_label(db.master);
  CK_OBJECT_HANDLE master = generate_master(db.master);
  expect(master, CKA_SENSITIVE, CK_TRUE);
  expect(master, CKA_EXTRACTABLE, CK_FALSE);
  expect(master, CKA_WRAP, CK_TRUE);
  expect(master, CKA_UNWRAP, CK_TRUE);
  for (size_t i = 0; i < db.count; i++) {
    CK_BYTE key[KEY_BYTES];
    decrypt_key(&db.tablespaces[i], old, key);
    encrypt_key(&db.tablespaces[i], master, key);
  }
  printf("master key %s, %zu tablespaces\n", db.master, db.count);
}

/* CREATE TABLESPACE … ENCRYPTION USING 'AES256' ENCRYPT: the database draws the key, the HSM encrypts it. */
static void create_tablespace(const char *name) {
  CK_BYTE key[KEY_BYTES];
  if (db.count == TABLESPACES_MAX) fail("there are %d tablespaces already", TABLESPACES_MAX);
  tablespace *new = &db.tablespaces[db.count++];
  snprintf(new->name, sizeof new->name, "%s", name);
  if (getentropy(key, sizeof key) != 0) fail("no random bytes");
  encrypt_key(new, find_master(db.master), key);
}

/* What the database does before it reads the first block of a tablespace. */
static void print_key(const char *name) {
  CK_BYTE key[KEY_BYTES];
  size_t i = 0;
  while (i < db.count && strcmp(db.tablespaces[i].name, name) != 0) i++;
  if (i == db.count) fail("there is no tablespace %s", name);
  decrypt_key(&db.tablespaces[i], find_master(db.master), key);
  for (size_t at = 0; at < sizeof key; at++) printf("%02x", key[at]);
  printf("\n");
}

static void load(void) {
  FILE *file = fopen("database", "rb");
  if (file == NULL) return; /* There is none yet. */
  if (fread(&db, sizeof db, 1, file) != 1) fail("`database` is damaged");
  fclose(file);
}

static void save(void) {
  FILE *file = fopen("database", "wb");
  if (file == NULL || fwrite(&db, sizeof db, 1, file) != 1 || fclose(file) != 0) fail("`database` cannot be written");
}

int main(int words, char **word) {
  const char *module = getenv("M"), *pin = getenv("PIN"), *statement = words > 1 ? word[1] : "";
  if (module == NULL || pin == NULL) fail("M names the PKCS#11 module, PIN is user:password");
  load();
  open_keystore(module, pin);
  if (strcmp(statement, "set-key") == 0) set_key();
  else if (strcmp(statement, "create-tablespace") == 0 && words == 3) create_tablespace(word[2]);
  else if (strcmp(statement, "key-of") == 0 && words == 3) print_key(word[2]);
  else fail("set-key | create-tablespace NAME | key-of NAME");
  save();
  /* ADMINISTER KEY MANAGEMENT SET KEYSTORE CLOSE */
  done(p11->C_Logout(session), "C_Logout");
  done(p11->C_CloseSession(session), "C_CloseSession");
  done(p11->C_Finalize(NULL), "C_Finalize");
}
