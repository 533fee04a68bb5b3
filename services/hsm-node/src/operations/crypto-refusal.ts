/** The answer after a failed write, because the result may be lost. */
export const LOG_STOPPED = 'The HSM could not write its log (for the cause: hsmlab status).'

export const KEY_UNUSABLE = 'The key cannot be used: its data on the HSM are damaged, or were removed in the meantime.'
