/* Opens logged-in sessions with the cluster. */
#ifndef HSMLAB_LOGIN_H
#define HSMLAB_LOGIN_H

#include "hsm.h"

/* Initializes the library without a login. Returns false if no cluster can be reached. */
bool login_connect(void);

/* Opens a session, and logs in if it is the first. On failure, returns false with the reason in `problem`. */
bool login_open(CK_SESSION_HANDLE *session, char problem[PROBLEM_ROOM]);

/* Logs in again after the server has ended the login, for example because the password was changed. */
bool login_again(CK_SESSION_HANDLE session, char problem[PROBLEM_ROOM]);

/* Makes the next new session log in. Called after a session was lost, because the login may be lost too. */
void login_doubt(void);
/* Resets the login state in a new process. */
void login_forget(void);
/* Closes all sessions of this process. */
void login_close(void);

#endif
