/** Formats a time as `14:32:01`, in the local time zone. */
export const timeOfDay = (micros: number): string => new Date(micros / 1000).toTimeString().slice(0, 8)
