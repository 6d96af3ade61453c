/*
 * A client of pmxcfs's service that uses the installed libqb.
 *
 *   status-client SERVICE FILE    sends each line of FILE, a whole request in hexadecimal digits, and prints one line
 *                                 for each: what qb_ipcc_sendv_recv returned, a space, and the response in hexadecimal
 *   status-client SERVICE FILE MILLIS [PATH]
 *                                 repeats the first request of FILE for MILLIS ms, and prints the median round trip in ns
 *                                 and the length of the response; before each request it rewrites the first byte of PATH
 *
 * Exits with status 3 if there is no connection, with the reason on stderr.
 */
#include <errno.h>
#include <fcntl.h>
#include <qb/qbipcc.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#define BUFFER (8192 * 128)
#define SECONDS 10
#define MOST_TIMES 1000000

static unsigned char request[BUFFER], response[BUFFER];
static char line[2 * BUFFER + 2];

static size_t parse(const char *digits)
{
	size_t length = 0;
	unsigned int byte;

	while (sscanf(digits + 2 * length, "%2x", &byte) == 1)
		request[length++] = byte;
	return length;
}

static long long now(void)
{
	struct timespec time;

	clock_gettime(CLOCK_MONOTONIC, &time);
	return time.tv_sec * 1000000000LL + time.tv_nsec;
}

static int ascending(const void *one, const void *other)
{
	long long a = *(const long long *)one, b = *(const long long *)other;

	return (a > b) - (a < b);
}

static int rewrite(const char *path)
{
	int fd = open(path, O_RDWR);
	char first;

	return fd >= 0 && pread(fd, &first, 1, 0) == 1 && pwrite(fd, &first, 1, 0) == 1 && close(fd) == 0;
}

static int measure(qb_ipcc_connection_t *connection, long long millis, const char *changed)
{
	static long long times[MOST_TIMES];
	struct iovec part = { .iov_base = request, .iov_len = parse(line) };
	long long end = now() + millis * 1000000;
	size_t count = 0;
	ssize_t result;

	do {
		long long start;

		if (changed && !rewrite(changed)) {
			perror(changed);
			return 1;
		}
		start = now();
		result = qb_ipcc_sendv_recv(connection, &part, 1, response, sizeof(response), SECONDS * 1000);
		times[count++] = now() - start;
		if (result < 0 || ((struct qb_ipc_response_header *)response)->error != 0) {
			fprintf(stderr, "the request has failed\n");
			return 1;
		}
	} while (count < MOST_TIMES && now() < end);
	qsort(times, count, sizeof(times[0]), ascending);
	printf("%lld %d\n", times[count / 2], (int)result);
	return 0;
}

int main(int argc, char **argv)
{
	qb_ipcc_connection_t *connection;
	FILE *requests;
	int status = 0;

	if (argc < 3 || argc > 5 || !(requests = fopen(argv[2], "r"))) {
		fprintf(stderr, "usage: status-client SERVICE FILE [MILLIS [PATH]]\n");
		return 2;
	}
	connection = qb_ipcc_connect(argv[1], BUFFER);
	if (!connection) {
		fprintf(stderr, "no connection: %s\n", strerror(errno));
		return 3;
	}
	fprintf(stderr, "buffer %d\n", (int)qb_ipcc_get_buffer_size(connection));
	if (argc > 3)
		status = fgets(line, sizeof(line), requests) ? measure(connection, atoll(argv[3]), argv[4]) : 2;
	while (argc == 3 && fgets(line, sizeof(line), requests)) {
		struct iovec part = { .iov_base = request, .iov_len = parse(line) };
		ssize_t result = qb_ipcc_sendv_recv(connection, &part, 1, response, sizeof(response), SECONDS * 1000);

		printf("%d ", (int)result);
		for (ssize_t i = 0; i < result; i++)
			printf("%02x", response[i]);
		putchar('\n');
	}
	qb_ipcc_disconnect(connection);
	return status;
}
