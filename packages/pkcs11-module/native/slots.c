/* Slots, their tokens and their mechanisms. */
#include "slots.h"

#include <stdatomic.h>
#include <stdio.h>
#include <string.h>

#include "call.h"
#include "info.h"

/* Client SDK 5 numbers its first slot 0x2000000000000001. */
#define SDK_5_SLOT_BASE ((uint64_t)1 << 61)
/* Every slot has a token, so this argument is free to tell the server that SDK 5's numbers fit. */
#define TOKEN_PRESENT (sizeof(CK_SLOT_ID) == 8 ? 0x48 : 1)

static _Atomic bool has_listed, has_wide_slots;

static bool is_own_number(uint64_t slot) { return slot >= 1 && slot <= SLOTS_MAX; }

CK_SLOT_ID own_slot(CK_SLOT_ID slot) { return is_own_number(slot - SDK_5_SLOT_BASE) ? (CK_SLOT_ID)(slot - SDK_5_SLOT_BASE) : slot; }

CK_SLOT_ID listed_slot(CK_SLOT_ID slot) {
  return is_own_number(slot) && atomic_load(&has_wide_slots) ? (CK_SLOT_ID)(slot + SDK_5_SLOT_BASE) : slot;
}

static void note_listed(CK_SLOT_ID slot) {
  atomic_store(&has_wide_slots, own_slot(slot) != slot);
  atomic_store(&has_listed, true);
}

void report_unlisted_slot(CK_SLOT_ID slot) {
  static _Atomic bool is_reported;
  if (!is_own_number(slot) || atomic_load(&has_listed) || atomic_exchange(&is_reported, true)) return;
  (void)instance_refuses("slot-number");
}

/* Returns the list if it fits the buffer, otherwise only its length. */
static CK_RV get_list(call_t *call, CK_ULONG *list, CK_ULONG *count) {
  refuse_null(call, count, "the length of the list");
  CK_ULONG room = list == NULL || count == NULL ? 0 : *count;
  put_u32(&call->request, at_most_u32(room));
  if (perform(call)) {
    bool present = get_u8(&call->answer) != 0;
    *count = get_u32(&call->answer);
    if (!present && list != NULL && *count > 0) call->code = CKR_BUFFER_TOO_SMALL;
    if (present && *count > room) call->answer.malformed = true;
    for (CK_ULONG i = 0; present && i < *count && !call->answer.malformed; i++) list[i] = get_ulong(&call->answer);
  }
  return end(call);
}

/* Queries slot 0, which never exists. The server's refusal explains why the cluster has no slot. */
static void ask_why_none(size_t cluster) {
  call_t call;
  begin_in_cluster(&call, GET_SLOT_INFO, cluster);
  put_u64(&call.request, 0);
  perform_and_end(&call);
}

/* Lists the slots when there is only one connection. */
static CK_RV get_slots(CK_SLOT_ID *list, CK_ULONG *count) {
  call_t call;
  begin(&call, GET_SLOT_LIST);
  put_u8(&call.request, TOKEN_PRESENT);
  CK_RV code = get_list(&call, list, count);
  if (code == CKR_OK && *count == 0) ask_why_none(0);
  if (code == CKR_OK && *count > 0 && list != NULL) note_listed(list[0]);
  return code;
}

/* Checks whether a cluster has a slot. A temporarily unreachable cluster keeps its slot. */
static CK_RV find_slot(size_t cluster, bool *found) {
  call_t call;
  begin_in_cluster(&call, GET_SLOT_LIST, cluster);
  put_u8(&call.request, TOKEN_PRESENT);
  put_u32(&call.request, 1);
  if (perform(&call)) {
    bool present = get_u8(&call.answer) != 0, has_slot = get_u32(&call.answer) > 0;
    atomic_store(&call.link->has_slot, has_slot);
    if (present && has_slot) note_listed(get_ulong(&call.answer));
  }
  *found = call.link != NULL && atomic_load(&call.link->has_slot);
  CK_RV code = end(&call);
  if (code == CKR_OK && !*found) ask_why_none(cluster);
  return *found ? CKR_OK : code;
}

CK_RV C_GetSlotList(CK_BBOOL token_present, CK_SLOT_ID *list, CK_ULONG *count) {
  (void)token_present;
  size_t clusters = link_count();
  if (clusters == 1 || count == NULL) return get_slots(list, count);
  CK_ULONG room = *count, all = 0;
  /* The call succeeds if at least one cluster responds. */
  bool answered = false;
  for (size_t cluster = 0; cluster < clusters; cluster++) {
    bool found;
    CK_RV own = find_slot(cluster, &found);
    if (own == CKR_CRYPTOKI_NOT_INITIALIZED) return reported(__func__, own);
    if (own == CKR_OK) answered = true;
    if (found && list != NULL && all < room) list[all] = listed_slot(cluster + 1);
    if (found) all++;
  }
  if (!answered) return reported(__func__, refusal(CKR_DEVICE_ERROR, "No cluster answers. The last one: %s", last_reason()));
  *count = all;
  return list != NULL && all > room ? CKR_BUFFER_TOO_SMALL : CKR_OK;
}

CK_RV C_GetMechanismList(CK_SLOT_ID slot, CK_MECHANISM_TYPE *list, CK_ULONG *count) {
  call_t call;
  begin_on_slot(&call, GET_MECHANISM_LIST, slot);
  return get_list(&call, list, count);
}

CK_RV C_GetSlotInfo(CK_SLOT_ID slot, CK_SLOT_INFO *info) {
  call_t call;
  begin_on_slot(&call, GET_SLOT_INFO, slot);
  refuse_null(&call, info, "the CK_SLOT_INFO");
  if (perform(&call)) {
    get_text(&call.answer, info->slotDescription, sizeof info->slotDescription);
    get_text(&call.answer, info->manufacturerID, sizeof info->manufacturerID);
    info->flags = get_ulong(&call.answer);
    info->hardwareVersion = get_version(&call.answer);
    info->firmwareVersion = get_version(&call.answer);
  }
  return end(&call);
}

/* Labels the token as a local instance with several clusters would. Each connection reports its own token as the first. */
static void name_token(CK_UTF8CHAR label[32], CK_SLOT_ID slot) {
  char name[33];
  snprintf(name, sizeof name, "hsm%-29lu", slot);
  memcpy(label, name, 32);
}

CK_RV C_GetTokenInfo(CK_SLOT_ID slot, CK_TOKEN_INFO *info) {
  call_t call;
  begin_on_slot(&call, GET_TOKEN_INFO, slot);
  refuse_null(&call, info, "the CK_TOKEN_INFO");
  if (perform(&call)) {
    get_text(&call.answer, info->label, sizeof info->label);
    if (call.link->cluster > 0) name_token(info->label, (CK_SLOT_ID)call.link->cluster + 1);
    get_text(&call.answer, info->manufacturerID, sizeof info->manufacturerID);
    get_text(&call.answer, info->model, sizeof info->model);
    get_text(&call.answer, info->serialNumber, sizeof info->serialNumber);
    /* From `flags` on, all members are numbers. */
    for (size_t at = offsetof(CK_TOKEN_INFO, flags); at < offsetof(CK_TOKEN_INFO, hardwareVersion); at += sizeof(CK_ULONG)) {
      memcpy((char *)info + at, &(CK_ULONG){ get_ulong(&call.answer) }, sizeof(CK_ULONG));
    }
    info->hardwareVersion = get_version(&call.answer);
    info->firmwareVersion = get_version(&call.answer);
    get_text(&call.answer, info->utcTime, sizeof info->utcTime);
  }
  return end(&call);
}

CK_RV C_GetMechanismInfo(CK_SLOT_ID slot, CK_MECHANISM_TYPE type, CK_MECHANISM_INFO *info) {
  call_t call;
  begin_on_slot(&call, GET_MECHANISM_INFO, slot);
  refuse_null(&call, info, "the CK_MECHANISM_INFO");
  put_u64(&call.request, type);
  if (perform(&call)) {
    info->ulMinKeySize = get_ulong(&call.answer);
    info->ulMaxKeySize = get_ulong(&call.answer);
    info->flags = get_ulong(&call.answer);
  }
  return end(&call);
}
