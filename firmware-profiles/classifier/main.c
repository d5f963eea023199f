/* Reads one sample from each line of standard input, and publishes the class that the model finds. See README.md. */
#include <errno.h>
#include <mosquitto.h>
#include <stdlib.h>

#include "sketch/classifier.h"

enum { KEEP_ALIVE_SECONDS = 60, REPLY_SECONDS = 30 };

/* Reads numbers between commas. An empty cell is a missing value. Returns 0 if the line has another form. */
static int read_sample(char *line, float *sample)
{
    for (int i = 0; i < SAMPLE_VALUES; i++) {
        char *end;
        const float value = strtof(line, &end);
        sample[i] = end == line ? NAN : value;
        end += strspn(end, " \r\n");
        if (*end != (i + 1 < SAMPLE_VALUES ? ',' : '\0')) return 0;
        line = end + 1;
    }
    return 1;
}

static void on_publish(struct mosquitto *client, void *is_confirmed, int id)
{
    (void)client;
    (void)id;
    *(int *)is_confirmed = 1;
}

/* Waits for the broker's confirmation. It reconnects once, because the broker closes the connection in a long pause. */
static int publish(struct mosquitto *client, const char *topic, const char *message)
{
    int *is_confirmed = mosquitto_userdata(client), reconnects = 0;
    *is_confirmed = 0;
    int code = mosquitto_publish(client, NULL, topic, (int)strlen(message), message, 1, true);
    for (int turn = 0; code == MOSQ_ERR_SUCCESS && !*is_confirmed; turn++) {
        if (turn == REPLY_SECONDS) {
            errno = ETIMEDOUT;
            return MOSQ_ERR_ERRNO;
        }
        code = mosquitto_loop(client, 1000, 1);
        if (code != MOSQ_ERR_SUCCESS && reconnects++ == 0) code = mosquitto_reconnect(client);
    }
    return code;
}

static int publish_lines(struct mosquitto *client, const char *topic)
{
    static char line[64 * SAMPLE_VALUES];
    int code = MOSQ_ERR_SUCCESS;
    for (long number = 1; code == MOSQ_ERR_SUCCESS && fgets(line, sizeof line, stdin); number++) {
        float sample[SAMPLE_VALUES];
        char message[MESSAGE_BYTES];
        int is_whole = 1;
        while (!strchr(line, '\n') && fgets(line, sizeof line, stdin)) is_whole = 0;
        if (!is_whole || !read_sample(line, sample)) {
            fprintf(stderr, "Line %ld is skipped: it needs %d numbers between commas.\n", number, SAMPLE_VALUES);
            continue;
        }
        const int result = classify(sample, message);
        if (result < 0) fprintf(stderr, "Line %ld has no class, or its name is too long.\n", number);
        if (result > 0) code = publish(client, topic, message);
        if (result > 0 && code == MOSQ_ERR_SUCCESS) puts(message);
    }
    return code;
}

int main(int count, char **words)
{
    if (count != 4) {
        fprintf(stderr, "Usage: %s HOST PORT TOPIC\nEach line of the input holds these values between commas:\n", words[0]);
        for (int i = 0; i < SAMPLE_VALUES; i++) fprintf(stderr, "  %s\n", SAMPLE_NAMES[i]);
        return 2;
    }

    int is_confirmed = 0;
    mosquitto_lib_init();
    struct mosquitto *client = mosquitto_new(NULL, true, &is_confirmed);
    if (!client) {
        perror("The MQTT client cannot start");
        return 1;
    }
    mosquitto_publish_callback_set(client, on_publish);
    int code = mosquitto_connect(client, words[1], atoi(words[2]), KEEP_ALIVE_SECONDS);
    if (code == MOSQ_ERR_SUCCESS) code = publish_lines(client, words[3]);
    if (code != MOSQ_ERR_SUCCESS) fprintf(stderr, "Cannot publish to %s:%s: %s\n", words[1], words[2], mosquitto_strerror(code));
    mosquitto_disconnect(client);
    mosquitto_destroy(client);
    mosquitto_lib_cleanup();
    return code != MOSQ_ERR_SUCCESS;
}
