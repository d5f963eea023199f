"""A slow, lossy line between two network namespaces. The long tests call it as root: unshare -n python3 line-relay.py …
  line-relay.py LOSS SEED copy BYTES          a plain TCP copy; prints its seconds
  line-relay.py LOSS SEED run FAR NEAR        runs the shell commands FAR (at 10.9.0.2) and NEAR (at 10.9.0.1) until NEAR ends
The line carries 12 KB/s each way, takes 600 ms there and back, and drops what would wait for more than 2 s.
LINE_ROUND_TRIP gives it another round trip, in seconds.
At the end it prints how many bytes it was given: "line UP DOWN"."""
import ctypes, fcntl, heapq, os, random, select, signal, socket, struct, subprocess, sys, threading, time

RATE, ROUND_TRIP, LONGEST_QUEUE = 12_000, float(os.environ.get("LINE_ROUND_TRIP", 0.6)), 2.0
NEW_NETWORK, TUN_WITHOUT_HEADER, TUNSETIFF = 0x40000000, 0x1001, 0x400454CA
loss, seed, mode = float(sys.argv[1]), int(sys.argv[2]), sys.argv[3]
random.seed(seed)
ends, far_is_ready, far_may_end, given = {}, threading.Event(), threading.Event(), {"near": 0, "far": 0}


def open_end(name, address, peer):
    """Makes one end of the line in the namespace of this thread."""
    end = os.open("/dev/net/tun", os.O_RDWR | os.O_NONBLOCK)
    fcntl.ioctl(end, TUNSETIFF, struct.pack("16sH22x", name.encode(), TUN_WITHOUT_HEADER))
    subprocess.check_call(f"ip link set lo up && ip addr add {address} peer {peer} dev {name} && ip link set {name} up mtu 1500", shell=True)
    return end


def far():
    """The far end: a namespace of this thread and of what it starts."""
    if ctypes.CDLL(None, use_errno=True).unshare(NEW_NETWORK) != 0:
        sys.exit("no second network namespace: run as root")
    ends["far"] = open_end("far", "10.9.0.2", "10.9.0.1")
    if mode == "copy":
        with socket.create_server(("10.9.0.2", 5000)) as server:
            far_is_ready.set()
            client, _ = server.accept()
            left = int(sys.argv[4])
            while left > 0:
                left -= len(client.recv(65_536))
            client.sendall(b"x")
            far_may_end.wait()
    else:
        program = subprocess.Popen(sys.argv[4], shell=True, start_new_session=True)
        far_is_ready.set()
        far_may_end.wait()
        os.killpg(program.pid, signal.SIGTERM)
        program.wait()


def relay():
    """Carries packets: each waits for those before it, then for the way."""
    on_the_way, free, count = [], {"near": 0.0, "far": 0.0}, 0
    while True:
        wait = max(0, min(0.05, on_the_way[0][0] - time.monotonic())) if on_the_way else 0.05
        readable, _, _ = select.select(list(ends.values()), [], [], wait)
        now = time.monotonic()
        for side, other in (("near", "far"), ("far", "near")):
            if ends[side] in readable:
                packet = os.read(ends[side], 2000)
                given[side] += len(packet)
                if free[side] - now > LONGEST_QUEUE:
                    continue
                free[side] = max(free[side], now) + len(packet) / RATE
                if random.random() >= loss:
                    count += 1
                    heapq.heappush(on_the_way, (free[side] + ROUND_TRIP / 2, count, other, packet))
        while on_the_way and on_the_way[0][0] <= time.monotonic():
            _, _, to, packet = heapq.heappop(on_the_way)
            os.write(ends[to], packet)


other_end = threading.Thread(target=far)
ends["near"] = open_end("near", "10.9.0.1", "10.9.0.2")
other_end.start()
far_is_ready.wait(30)
threading.Thread(target=relay, daemon=True).start()
code = 0
if mode == "copy":
    with socket.create_connection(("10.9.0.2", 5000)) as copy:
        start = time.monotonic()
        copy.sendall(bytes(int(sys.argv[4])))
        copy.recv(1)
        print(f"copy {time.monotonic() - start:.1f}")
else:
    code = subprocess.call(sys.argv[5], shell=True)
far_may_end.set()
other_end.join(30)
print(f"line {given['near']} {given['far']}", flush=True)
os._exit(code)
