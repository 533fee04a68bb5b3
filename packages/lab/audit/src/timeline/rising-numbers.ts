const FIRST_CAPACITY = 1024

/** A list of non-decreasing numbers, stored in eight bytes each. */
export interface RisingNumbers {
  /** A value below the previous value is stored as the previous value. */
  readonly push: (value: number) => void
  readonly length: () => number
  /** The number of entries that are less than or equal to `value`. */
  readonly countUpTo: (value: number) => number
}

export const risingNumbers = (): RisingNumbers => {
  let numbers = new Float64Array(FIRST_CAPACITY)
  let length = 0
  let last = -Infinity
  return {
    push: (value) => {
      if (length === numbers.length) {
        const larger = new Float64Array(2 * length)
        larger.set(numbers)
        numbers = larger
      }
      last = Math.max(last, value)
      numbers[length] = last
      length += 1
    },
    length: () => length,
    countUpTo: (value) => {
      let [low, high] = [0, length]
      while (low < high) {
        const middle = (low + high) >>> 1
        if ((numbers[middle] ?? Infinity) <= value) low = middle + 1
        else high = middle
      }
      return low
    },
  }
}
