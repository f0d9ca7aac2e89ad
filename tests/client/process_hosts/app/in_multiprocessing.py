import multiprocessing
import os
import sys

import probe

if __name__ == "__main__":
    context = multiprocessing.get_context(sys.argv[1])
    context.set_forkserver_preload(["probe"])
    for _ in range(int(os.environ["PROBE_WORKERS_IN_ALL"]) // 2):
        workers = [context.Process(target=probe.run_once) for _ in range(2)]
        for worker in workers:
            worker.start()
        for worker in workers:
            worker.join()
