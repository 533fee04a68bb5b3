import { shellWord } from './shell-word.ts'

/** A command of Docker Compose for a message. Without its project, a pasted line would act on the project of the user's present folder. */
export const composeCommand = (project: string | undefined, command: string): string =>
  `docker compose ${project ? `-p ${shellWord(project)} ` : ''}${command}`
