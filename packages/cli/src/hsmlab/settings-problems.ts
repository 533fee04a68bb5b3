import { clientSettingsIn } from '@hsmlab/inspect'

/** Mistakes in the settings of the clients in a data folder. */
export const settingsProblems = async (dataDirectory: string): Promise<ReadonlyArray<string>> =>
  (await clientSettingsIn(dataDirectory)).mistakes
