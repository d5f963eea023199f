/* Starts rows.c on qemu's mps2-an386, and prints the most stack bytes and instructions of a call. Link with --wrap=call. */
#include <stdint.h>
#include <stdio.h>
#include <unistd.h>

#define COPROCESSORS (*(volatile uint32_t *)0xE000ED88)
#define SYSTICK ((volatile uint32_t *)0xE000E010)

/* With -icount shift=0 an instruction takes 1 ns, and SysTick counts down at 25 MHz. */
enum { CONTROL, RELOAD, CURRENT, TICK_MASK = 0xFFFFFF, INSTRUCTIONS_PER_TICK = 40, PAINTED_WORDS = 2048, PAINT = 0x5AC3A53C };

int main(void);
void initialise_monitor_handles(void);
int __real_call(const float *input, float *features, float *scores);

static uint32_t most_words, most_ticks;

int __wrap_call(const float *input, float *features, float *scores)
{
    volatile uint32_t *top;
    __asm__ volatile("mov %0, sp" : "=r"(top));
    for (int i = 1; i <= PAINTED_WORDS; i++) top[-i] = PAINT;
    const uint32_t before = SYSTICK[CURRENT];
    const int result = __real_call(input, features, scores);
    const uint32_t ticks = (before - SYSTICK[CURRENT]) & TICK_MASK;
    uint32_t words = PAINTED_WORDS;
    while (words > 0 && *(top - words) == PAINT) words--;
    if (words > most_words) most_words = words;
    if (ticks > most_ticks) most_ticks = ticks;
    return result;
}

void reset(void)
{
    COPROCESSORS |= 0xFu << 20; /* Turns the floating-point unit on. */
    __asm__ volatile("dsb; isb");
    SYSTICK[RELOAD] = TICK_MASK;
    SYSTICK[CONTROL] = 5; /* Counts the processor's clock, without an interrupt. */
    initialise_monitor_handles();
    const int code = main();
    printf("%lu %lu\n", most_words * 4, most_ticks * INSTRUCTIONS_PER_TICK);
    fflush(stdout);
    _exit(code);
}

static void fault(void)
{
    _exit(3);
}

/* qemu loads all sections into the 4 MB of RAM at address 0. The stack starts at its end. */
__attribute__((section(".vectors"), used)) static void (*const vectors[])(void) = {(void (*)(void))0x400000, reset, fault, fault};
