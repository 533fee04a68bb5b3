import type { HsmEvent } from './messages.ts'

/** The user of each session that is logged in, and the sessions that hsmlab has opened for itself. */
export type Logins = Readonly<{ users: Map<number, string>; ownSessions: Set<number> }>

/** Applies one event in place. */
export const followLogins = ({ users, ownSessions }: Logins, event: HsmEvent): void => {
  if (event.type === 'OwnChannelOpened') ownSessions.add(event.session)
  else if (event.type === 'ChannelOpened') ownSessions.delete(event.session)
  else if (event.type === 'LoginSucceeded') users.set(event.session, event.username)
  else if (event.type === 'LoggedOut' || event.type === 'ApplicationFinalized') users.delete(event.session)
  else if (event.type === 'HsmBooted') for (const each of [users, ownSessions]) each.clear()
}
