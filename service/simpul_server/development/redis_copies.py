"""The folders of the Redis servers of `simpul up --replicas`.

Between two runs there is only one copy of the data, in the usual folder of Redis. So the next run may have replicas or
not, and any ports. The folder `redis-replicas` exists only during a run, or after a crash. As long as it exists, any
copy may be the newest. Each step here is one rename, so an interruption leaves every copy that may matter.
"""

import shutil
import tempfile
from pathlib import Path

import msgspec

from simpul_server.development.local_redis import LocalRedisError
from simpul_server.runtime import folder_format
from simpul_server.runtime.private_files import sync_folder, write_atomically

REPLICAS_FOLDER = "redis-replicas"
_SCRATCH_FOLDER = "redis-replicas.tmp"
"""That folder while it is being created or deleted. Nothing in it is needed."""
_MANIFEST_FILE = "run.json"


class _Manifest(msgspec.Struct):
    usual_folder: str
    cluster_name: str


class RedisCopies:
    def __init__(self, usual: Path, cluster_name: str) -> None:
        """`usual` is the folder of a Redis without replicas."""
        self.usual = usual
        self.cluster_name = cluster_name
        """The cluster whose keys show how recent a copy is."""
        self.replicas = usual.with_name(REPLICAS_FOLDER)
        self._data = usual.parent
        self._scratch = usual.with_name(_SCRATCH_FOLDER)

    @classmethod
    def left_in(cls, data: Path) -> "RedisCopies | None":
        """Those that an interrupted run has left in a data folder, if any. Raises LocalRedisError or OSError."""
        if (data / _SCRATCH_FOLDER).exists():
            shutil.rmtree(data / _SCRATCH_FOLDER)
        path = data / REPLICAS_FOLDER / _MANIFEST_FILE
        if not path.parent.exists():
            return None
        try:
            manifest = msgspec.json.decode(path.read_bytes(), type=_Manifest)
        except (OSError, ValueError, msgspec.DecodeError) as error:
            raise LocalRedisError(
                f"the copies of Redis's data cannot be compared, because {path} cannot be read ({error}). Put the copy "
                f"that you want to keep at {data / 'redis'}, and move {path.parent} away"
            ) from None
        return cls(data / manifest.usual_folder, manifest.cluster_name)

    def require_movable(self) -> None:
        """Raises LocalRedisError if `keep_only` could not put another copy in the place of the usual folder."""
        if self.usual.is_symlink() or self.usual.is_mount():
            raise LocalRedisError(
                f"--replicas may have to replace {self.usual}, which is a link or a mount point: make it an ordinary "
                "folder, or choose another --data"
            )

    def create(self, replicas: int) -> list[Path]:
        """Returns the usual folder, and a new one for each replica. Raises OSError."""
        folder_format.mark_replicated(self._data)
        self._scratch.mkdir()
        manifest = _Manifest(self.usual.name, self.cluster_name)
        write_atomically(self._scratch / _MANIFEST_FILE, msgspec.json.encode(manifest))
        sync_folder(self._scratch)
        _move(self._scratch, self.replicas)
        return [self.usual, *(self.replicas / str(number) for number in range(1, replicas + 1))]

    def existing(self) -> list[Path]:
        """The usual folder comes first. It is missing if `keep_only` was interrupted between its moves."""
        return [folder for folder in (self.usual, *sorted(self.replicas.iterdir())) if folder.is_dir()]

    def keep_only(self, best: Path) -> None:
        """Makes `best` the usual folder, and then deletes the others. No server may be running. Raises OSError."""
        if best != self.usual:
            if self.usual.exists():
                _move(self.usual, Path(tempfile.mkdtemp(prefix="replaced-", dir=self.replicas)))
            _move(best, self.usual)
        _move(self.replicas, self._scratch)
        shutil.rmtree(self._scratch)


def _move(source: Path, target: Path) -> None:
    """The move is on the disk before the next step begins, so a power failure cannot reorder the steps."""
    source.rename(target)
    for folder in {source.parent, target.parent}:
        sync_folder(folder)
