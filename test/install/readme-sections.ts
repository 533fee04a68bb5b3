/** The README's demonstrations. start-pages.long.ts runs the search. */
export const SEARCH = 'Find a bug that loses a key'
export const ZONE_AND_AUDIT = ['Lose a zone', 'See who used a key']

/** Its commands are those of the Compose guide. */
export const COMPOSE = 'How it works'

/** test/own-program/incidents.int.test.ts compares this section's table with a run. */
export const INCIDENTS = "Rehearse AWS's incidents"

/** HSM ids with their record numbers, times and durations. */
export const VARYING = /hsm-[a-z2-7]{11}(\/\d+ \+\d+)?|\d{4}-\d\d-\d\d \d\d:\d\d:\d\d|[\d.]+ s\b/g
